/** Keeps the arguments of Node's native jobs, which the jobs themselves hide. */

const kept = new WeakMap<object, readonly unknown[]>();

/** Undefined if the job's class was not looked up in the binding, but copied from it when Node.js started. */
export function argumentsOfJob(job: object): readonly unknown[] | undefined {
  return kept.get(job);
}

export function watchConstruction(binding: object, name: string): void {
  const construct = (real: new () => object, args: unknown[]): object => {
    const job: object = Reflect.construct(real, args);
    kept.set(job, args);
    return job;
  };
  Reflect.set(binding, name, new Proxy(Reflect.get(binding, name), { construct }));
}
