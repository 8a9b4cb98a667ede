// A runner that crashes during a run.
throw new RangeError('Invalid array length');
