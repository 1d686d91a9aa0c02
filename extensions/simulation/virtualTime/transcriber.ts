import type { AsyncSession, Sent, Transcript } from '../../../adapters/adapter.ts';
import type { OnAnswer } from '../../../adapters/starrocks/connection/wire.ts';
import type { Command } from '../../../model/scenario.ts';

const READING = /^(ADMIN SHOW|SHOW|SELECT|DESC)/i;
/** A bug report is meant to be published, and the user's own settings may hold keys. */
const SECRET = /password|secret|token|credential|_key\b|_pwd\b/i;

/** Notes the statements of one scenario by command, without those by which the kit observes. */
export class Transcriber {
  readonly #statements: Sent[][] = [[]];
  #isReading = false;

  readonly hear: OnAnswer = (sql, answer) => {
    if (this.#isReading || !READING.test(sql))
      this.#statements.at(-1)?.push({ sql, ...(answer.kind === 'error' && { error: answer.message }) });
  };

  /** The same session, which tells where each command begins. */
  following(session: AsyncSession): AsyncSession {
    const apply: AsyncSession['apply'] = (command, choices) => {
      this.#statements.push([]);
      this.#isReading = mayRead(command);
      return session.apply(command, choices).finally(() => {
        this.#isReading = false;
      });
    };
    return { ...session, apply };
  }

  /** @param lines those of `fe.conf`, of which later ones overrule earlier ones. */
  transcript(version: string, lines: readonly string[]): Transcript {
    const settings = new Map(lines.map((line) => [line.replace(/\s*=.*/s, ''), line]));
    const configuration = [...settings].map(([name, line]) => (SECRET.test(name) ? `${name} = ***` : line));
    return { version, configuration, statements: this.#statements };
  }
}

function mayRead({ do: kind }: Command): boolean {
  return /^(show|query|read|describe|statement|monitor)/.test(kind);
}
