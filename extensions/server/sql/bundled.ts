// The build replaces this file by a bundle of what it exports: see tools/build/bundle.ts.
// Unbundled, this library loads over 600 files, which takes longer than the rest of the server's start.
export {
  createToken,
  createTokenInstance,
  EmbeddedActionsParser,
  EOF,
  Lexer,
  tokenLabel,
  tokenMatcher,
} from 'chevrotain';
