/** The timeline of commands that overlapped: a column for each command, shaded while that is under way. */
import type { Witness } from '../../engine/index.ts';
import { timed } from '../../model/commands/timing.ts';
import { narrate } from '../narrate.ts';
import { type Race, racesIn } from '../story/races.ts';
import { plain } from '../text.ts';
import { type Content, html, type Markup } from './markup.ts';

export function raceTables(seen: Witness): Content {
  return racesIn(seen).map((race) => raceTable(race, seen));
}

function raceTable({ steps, events }: Race, { scenario }: Witness): Markup {
  const heads = steps.map((step) => {
    const command = scenario.commands[step - 1];
    return html`<th scope="col">${step}. ${command && plain(narrate(timed(command, {})))}</th>`;
  });
  const isUnderWay = (step: number, row: number): boolean =>
    events.findIndex((event) => event.step === step) <= row &&
    row <= events.findLastIndex((event) => event.step === step);
  const rows = events.map(({ atMs, step: own, text }, row) => {
    const cells =
      own === undefined
        ? html`<td colspan="${steps.length}" class="soft">${plain(text)}</td>`
        : steps.map(
            (step) => html`<td class="${isUnderWay(step, row) ? 'busy' : ''}">${step === own && plain(text)}</td>`,
          );
    return html`<tr><th scope="row">${atMs} ms</th>${cells}</tr>`;
  });
  return html`<table class="race"><thead><tr><th scope="col">Time</th>${heads}</tr></thead><tbody>${rows}</tbody></table>`;
}
