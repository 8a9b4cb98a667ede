import { expectIssues } from '../marks.ts';

describe('link metrics and network charts', () => {
  it('warn of a class that none of the networks has', () =>
    expectIssues(`
      experiment e {
        allreduce 1 MB on net using ring
        vary net = [torus(3, 3, bandwidth: 1 GB/s), switched(9, bandwidth: 1 GB/s)]
        let a = cableCount("host") + cableCount("wrap")
        let b = linkBytes("hots")
                ^^^^^^^^^^^^^^^^^ warning metric/unknown-class
      }
    `));

  it('need a network, and messages for traffic', () =>
    expectIssues(`
      experiment e {
        train quadratic([1, 2]) with sgd(0.1) for 2 steps
        chart network()
              ^^^^^^^ chart/no-network
      }
      experiment f {
        pretrain llama3_8b with parallel(zero: 3) on h100(nodes: 1)
        let sent = linkBytes()
                   ^^^^^^^^^^^ metric/no-network
      }
    `));

  it('leave their names to the declarations of a file', () =>
    expectIssues(`
      fn linkBytes(k: count) = k * 1 MB
      let bisectionBandwidth = 1 GB/s
      experiment e {
        allreduce linkBytes(2) on ring(4, bandwidth: bisectionBandwidth) using ring
        let cableCount = linkBytes(3) / time
        expect cableCount > 0.1 * bisectionBandwidth
      }
    `));
});
