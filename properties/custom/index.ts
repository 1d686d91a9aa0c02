/** What others may use of this folder; the rest is private. */
export {
  type Check,
  type CustomProperty,
  CustomPropertyError,
  isCustomId,
  type ReplicaStep,
  type Report,
  type SnapshotStep,
  tabletsOf,
} from './definition.ts';
export { customProperties } from './properties.ts';
