/** How a note begins that is about one fault. A report leaves it out if the run did not have that fault. */
export function aboutFault(name: string): string {
  return `The fault ${name} `;
}
