/** What generated JSON Schemas are put together from. */
export type Schema = object | true;
export type Fields = Readonly<Record<string, Schema>>;

export const text = { type: 'string' };
export const number = { type: 'number' };
export const flag = { type: 'boolean' };
export const texts = arrayOf(text);

export function arrayOf(items: Schema): Schema {
  return { type: 'array', items };
}

/** All `fields` must be there, those of `optional` may; whatever else a newer kit adds is let through. */
export function record(fields: Fields, optional: Fields = {}, description?: string): Schema {
  const about = description === undefined ? {} : { description };
  return { ...about, type: 'object', properties: { ...fields, ...optional }, required: Object.keys(fields) };
}
