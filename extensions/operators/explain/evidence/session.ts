import type { Session } from '../../../../fixtures/runs/session.ts';
import { textLinesOf } from '../../pasted/decode.ts';
import { respelled } from '../../pasted/lines.ts';
import type { ExplainInput } from './evidence.ts';
import { isError } from './messages.ts';

/** What a text tells: the answers that were read from it, if there are any, and its other lines. */
export function inputFrom(bytes: Buffer, session: Session | undefined): ExplainInput {
  if (session !== undefined && session.isCopied !== true) return { answers: session.answers };
  const texts = textLinesOf(bytes);
  const lineAt = (line: number) => ({ line, text: respelled(texts[line - 1] ?? '') });
  // An error that quotes a statement is read as one.
  const quoting = session?.typedLines?.filter((line) => isError(lineAt(line))) ?? [];
  const unread = session?.remarks.map(({ line }) => line) ?? texts.map((_, nth) => nth + 1);
  const loose = [...new Set([...unread, ...quoting])].sort((one, other) => one - other).map(lineAt);
  return { answers: session?.answers ?? [], texts, isCopied: true, loose };
}
