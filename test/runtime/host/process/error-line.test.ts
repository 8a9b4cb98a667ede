import assert from 'node:assert/strict';
import { errorLineOf } from '../../../../runtime/host/process/error-line.ts';

describe('the line of standard error with the error', () => {
  it('is the message of an exception, not its stack', () => {
    const stderr = `/app/runner.cjs:12
    throw new RangeError('x');
    ^

RangeError: Invalid array length
    at main (/app/runner.cjs:12:11)
    at process.processTicksAndRejections (node:internal/process/task_queues:95:5)

Node.js v20.20.2
`;
    assert.equal(errorLineOf(stderr), 'RangeError: Invalid array length');
  });

  it('is the fatal error if a runtime is out of memory', () => {
    const stderr = `
<--- Last few GCs --->

[7:0x5]     1042 ms: Mark-Compact 4.0 (6.0) -> 3.9 (6.2) MB

<--- JS stacktrace --->

FATAL ERROR: Reached heap limit Allocation failed - JavaScript heap out of memory
----- Native stack trace -----

 1: 0xcc08a8 node::OOMErrorHandler(char const*, v8::OOMDetails const&) [node]
`;
    assert.equal(
      errorLineOf(stderr),
      'FATAL ERROR: Reached heap limit Allocation failed - JavaScript heap out of memory',
    );
  });

  it('is the last line if there is no message of an error', () => {
    assert.equal(errorLineOf('expected a plan of version 1, found 2\n'), 'expected a plan of version 1, found 2');
    assert.equal(errorLineOf(''), '');
  });
});
