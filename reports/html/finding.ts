import { basisSentence, designLines } from '../basis.ts';
import type { FiledStory, Findings, ShellCommand } from '../findings.ts';
import { stackMarkup } from '../stacks.ts';
import type { Citation } from '../story/citations.ts';
import { type Course, isCompared } from '../story/course.ts';
import { measuredOf } from '../story/harm.ts';
import { kindIdLines } from '../story/kinds.ts';
import { partingCaveat, partingText } from '../story/parting.ts';
import type { Topic } from '../story/relevance.ts';
import { harmText, originText, topicOf } from '../story/story.ts';
import { capitalized } from '../text.ts';
import { type Content, folded, html, type Markup, table } from './markup.ts';
import { picture } from './picture.ts';
import { questionTables } from './questions.ts';
import { comparisonTable } from './rows.ts';
import { scorePlot } from './scores.ts';
import { stepList } from './steps.ts';

/** The anchor of a finding. */
export function anchorOf({ folder }: FiledStory): string {
  return folder.slice(folder.lastIndexOf('/') + 1);
}

/** All that the page says about one finding, below its heading. */
export function findingBody(story: FiledStory, findings: Findings): Markup {
  const { counterexample, course, commands } = story;
  const { evidence } = counterexample;
  const topic = topicOf(story);
  const isAboutScores = topic.proving.some(([subject]) => subject === 'score');
  return html`<div class="pair"><p class="claim good"><b>Expected</b>${story.expected}</p><p class="claim bad"><b>Seen</b>${story.seen}</p></div>
    ${evidence.form === 'scenario' && html`<h4>Steps</h4>${stepList(evidence, course, topic, anchorOf(story))}`}
    ${measured(story)}${stackMarkup(counterexample.stacks)}${logged(story)}${questionTables(story.questions)}
    ${story.proof.length > 0 && html`<h4>${course ? 'The rows that show it' : 'Answers'}</h4>${comparisonTable(story.proof, isCompared(course))}`}
    ${course && [parting(course, topic), picture(course, topic, anchorOf(story)), isAboutScores && scorePlot(course)]}
    ${counterexample.basis && html`<h4>Why this is required</h4><p>${basisSentence(counterexample.basis)}</p>`}${designLines(counterexample).map((line) => html`<p>${line}</p>`)}${citations(story.citations)}
    ${worstCase(story)}${ids(story)}
    <div class="again"><h4>Reproduce</h4><p class="soft">${originText(counterexample)} ${links(story, findings)} ${kindIdLines(counterexample)}</p>${commands.map(command)}</div>`;
}

function measured({ counterexample }: FiledStory): Content {
  return measuredOf(counterexample).map(([label, text]) => html`<p><b>${capitalized(label)}:</b> ${text}</p>`);
}

function citation({ clause, promise, heading, url }: Citation): Markup {
  return html`<p class="promise">${clause}: ${promise} (<a href="${url}">${heading}</a>)</p>`;
}

/** The two nearest are shown; some properties cite seven clauses. */
function citations(all: readonly Citation[]): Content {
  const more = all.slice(2);
  return [
    all.slice(0, 2).map(citation),
    more.length > 0 && folded(`Also ${more.map(({ clause }) => clause).join(', ')}`, more.map(citation)),
  ];
}

function logged({ counterexample: { exceptions = [] } }: FiledStory): Content {
  const blocks = exceptions.map((exception) => html`<pre>${exception}</pre>`);
  return blocks.length > 0 && html`<h4>Logged by the system when it first showed</h4>${blocks}`;
}

function parting(course: Course, topic: Topic): Content {
  if (course.parting === undefined) return false;
  return html`<p class="claim warn"><b>First difference from the reference</b>${partingText(course, topic)}
    ${!course.seen.timeline?.isFine && partingCaveat}</p>`;
}

function worstCase(story: FiledStory): Content {
  const { worst: course, counterexample } = story;
  if (course === undefined || counterexample.worst === undefined) return false;
  const [topic, id] = [topicOf(story), `${anchorOf(story)}-worst`];
  return folded(html`<b>Worst case:</b> ${harmText(counterexample.worst.harm)}`, [
    picture(course, topic, id),
    stepList(course.seen, course, topic, id),
  ]);
}

function ids({ course, counterexample }: FiledStory): Content {
  const rows = (course?.seen.timeline?.aliases ?? []).slice(0, 200).map(({ noun, name, id }) => [name, noun, id]);
  return (
    rows.length > 0 &&
    folded(
      'Ids on the target, to search its logs',
      html`<p>${counterexample.message}</p>${table('Ids', ['Name', 'Kind', 'Id'], rows)}`,
    )
  );
}

function links({ folder, counterexample }: FiledStory, { sessions }: Findings): Markup[] {
  const names = ['trace.md', ...(sessions?.has(counterexample) || counterexample.transcript ? ['bug-report.md'] : [])];
  return names.map((name) => html` <a href="${folder}/${name}">${name}</a>`);
}

/** A command with a button that copies it. */
export function command({ purpose, line }: ShellCommand): Markup {
  return html`<p class="command"><small>${purpose}</small><code>${line}</code><button type="button" aria-live="polite">Copy</button></p>`;
}
