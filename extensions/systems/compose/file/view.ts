/** Shows a service as the records of the clients see it: its labels, and its settings wherever the file keeps them. */

import { basename } from 'node:path';
import type { Found, ServiceView, Sources } from '../../clients/recognition.ts';
import { buildTexts, mountedText, mountedTexts } from './mounted.ts';
import { optionOf, type Project, type Service, wordsOf } from './project.ts';

const views = new WeakMap<Service, Map<string, View>>();

/** The name of an image without its registry and its tag. */
export const imageName = (image: string): string => basename(image.replace(/@.*/, '')).replace(/:.*/, '');

/** A service, whose files are read only once and only when they are needed. */
export class View implements ServiceView {
  readonly words: readonly string[];
  readonly variables: Readonly<Record<string, string | null>>;
  #built: readonly string[] | undefined;
  #texts: readonly string[] | undefined;

  constructor(
    private readonly project: Project,
    readonly name: string,
    readonly service: Service,
  ) {
    this.words = wordsOf(service);
    this.variables = service.environment ?? {};
  }

  get image(): string {
    const bases = [...(this.#buildTexts[0] ?? '').matchAll(/^FROM[ \t]+(?:--\S+[ \t]+)?(\S+)/gim)];
    return this.service.image ?? bases.at(-1)?.[1] ?? '';
  }

  /** The program that it runs, as far as its command names one, then its image, then its own name. */
  get labels(): readonly string[] {
    return [basename(this.words[0] ?? ''), imageName(this.image), this.name].map((label) => label.toLowerCase());
  }

  /** Its entry point and its command as one text. */
  get command(): string {
    return [...(this.service.entrypoint ?? []), ...(this.service.command ?? [])].join(' ');
  }

  get texts(): readonly string[] {
    this.#texts ??= [this.command, ...mountedTexts(this.project, this.service), ...this.#buildTexts].map((text) =>
      text.replace(/^[ \t]*#.*/gm, ''),
    );
    return this.#texts;
  }

  setting(sources: Sources = []): Found | undefined {
    for (const source of sources) {
      const value = this.#expanded(this.#valueFrom(source) ?? '');
      if (value !== '') return { value, source: typeof source === 'string' ? source : 'the settings' };
    }
    return undefined;
  }

  isLabelled(pattern: RegExp): boolean {
    return this.labels.some((label) => pattern.test(label));
  }

  mentions(pattern: RegExp): boolean {
    return [imageName(this.image), ...this.words, ...Object.keys(this.variables)].some((word) => pattern.test(word));
  }

  says(pattern: RegExp): boolean {
    return this.texts.some((text) => pattern.test(text));
  }

  get #buildTexts(): readonly string[] {
    this.#built ??= buildTexts(this.service);
    return this.#built;
  }

  #valueFrom(source: string | RegExp): string | undefined {
    if (typeof source !== 'string') return this.texts.map((text) => source.exec(text)?.[1]).find(Boolean);
    if (source.startsWith('-')) return optionOf(this.service, source);
    const file = this.variables[`${source}_FILE`];
    return this.variables[source] ?? (file ? mountedText(this.project, this.service, file)?.trimEnd() : undefined);
  }

  /** A script or a template may take the value from a variable of the container. */
  #expanded(value: string): string {
    const [, name] = /^\$\{?([A-Z_a-z]\w*)\}?$/.exec(value) ?? [];
    if (name === undefined) return value;
    return this.variables[name] ?? (Object.values(this.variables).includes(value) ? value : '');
  }
}

/** The view of a service; an empty one if the project has none of that name. */
export function viewOf(project: Project, name: string): View {
  const service = project.services[name] ?? {};
  const known = views.get(service) ?? new Map<string, View>();
  const view = known.get(name) ?? new View(project, name, service);
  views.set(service, known.set(name, view));
  return view;
}
