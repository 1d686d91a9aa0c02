import type { ListedPromise, PromiseGroup } from '../outline/promises.ts';
import { capitalized } from '../text.ts';
import type { VerdictView } from '../view.ts';
import { type Content, html, type Markup } from './markup.ts';

// The parts that all report pages share, in their order: the headline, the violations, the promises that were kept,
// what was not checked, and the details.

/** A group of promises shows so many at first. The others are folded. */
const SHOWN_OF_A_GROUP = 15;

/** A page with more promises than this gets a search field. */
const SEARCHED_FROM = 20;

/** The top of a page: one sentence in plain words, and below it what identifies the run. */
export function pageHeader(tone: VerdictView['tone'], headline: string, lines: readonly Content[]): Markup {
  return html`<header class="claim ${tone}"><h1>${headline}</h1>${lines.map((line) => html`<p>${line}</p>`)}</header>`;
}

/** The section "Promises kept"; nothing if there are none. */
export function keptSection(groups: readonly PromiseGroup[]): Content {
  if (groups.length === 0) return false;
  const count = groups.flatMap(({ promises }) => promises).length;
  const search = html`<input type="search" class="search" aria-label="Search the promises" placeholder="Search the promises">`;
  return html`<h2>Promises kept</h2>${count > SEARCHED_FROM && search}${groups.map(keptGroup)}`;
}

function keptGroup({ heading, promises }: PromiseGroup): Markup {
  const rest = promises.slice(SHOWN_OF_A_GROUP);
  return html`${heading !== undefined && html`<h3>${heading}</h3>`}${promiseList('kept', promises.slice(0, SHOWN_OF_A_GROUP))}
    ${rest.length > 0 && html`<details><summary>${rest.length} more</summary>${promiseList('kept', rest)}</details>`}`;
}

/** The section "Not checked": groups of promises, and then sentences. Nothing if both are empty. */
export function uncheckedSection(groups: readonly Required<PromiseGroup>[], sentences: readonly string[]): Content {
  if (groups.length + sentences.length === 0) return false;
  const lists = groups.map(
    ({ heading, promises }) => html`<details><summary>${heading}</summary>${promiseList('open', promises)}</details>`,
  );
  return html`<h2>Not checked</h2>${lists}${sentences.map((sentence) => html`<p>${capitalized(sentence)}</p>`)}`;
}

function promiseList(state: 'kept' | 'open', promises: readonly ListedPromise[]): Markup {
  const items = promises.map(
    ({ id, title, detail }) => html`<li>${title} <span class="soft">(${id}${detail && `, ${detail}`})</span></li>`,
  );
  return html`<ul class="promises ${state}">${items}</ul>`;
}
