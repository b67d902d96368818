/** Plants faults in the readers of fragile-node-main.ts. `node --import` runs it in every thread. */
// oxlint-disable-next-line typescript/unbound-method -- It is called with its receiver.
const { normalize } = String.prototype;
String.prototype.normalize = function (this: string, form?: string) {
  if (this.includes('deadly')) process.kill(process.pid, 'SIGKILL');
  if (this.includes('faulty')) throw new TypeError('a planted fault');
  return normalize.call(this, form);
};
