/** Shows a service as the records of the clients see it: its labels, and its settings wherever the file keeps them. */

import { basename } from 'node:path';
import type { Found, ServiceView, Sources } from '../../clients/recognition.ts';
import { buildTexts, DOCKERFILE, mountedText, mountedTexts } from './mounted.ts';
import { commandsIn, optionOf, type Project, type Service, wordsOf } from './project.ts';

const views = new WeakMap<Service, Map<string, CachedServiceView>>();

/** The name of an image without its registry and its tag. */
export const imageName = (image: string): string => basename(image.replace(/@.*/, '')).replace(/:.*/, '');

/** A service, whose files are read only once and only when they are needed. */
export class CachedServiceView implements ServiceView {
  private readonly project: Project;
  readonly name: string;
  readonly service: Service;
  #built: ReadonlyMap<string, string> | undefined;
  #texts: readonly string[] | undefined;

  constructor(project: Project, name: string, service: Service) {
    this.project = project;
    this.name = name;
    this.service = service;
  }

  /** The other services of its file. */
  get others(): readonly CachedServiceView[] {
    return Object.keys(this.project.services).flatMap((name) => (name === this.name ? [] : viewOf(this.project, name)));
  }

  get image(): string {
    return this.service.image ?? this.#base;
  }

  /** The program that it runs, as far as a command names one, then its images and the servers that it installs, then its own name. */
  get labels(): readonly string[] {
    const images = [this.image, this.#base].map(imageName);
    const installed = this.#instructions('RUN').flatMap(
      (text) => /\binstall\b[^&;]{0,1000}?\s(\w+-server|patroni)\b/.exec(text)?.[1] ?? [],
    );
    return [basename(this.words[0] ?? ''), ...images, ...installed, this.name].map((label) => label.toLowerCase());
  }

  get words(): readonly string[] {
    return wordsOf(this.#launch);
  }

  /** Its entry point and its command as one text. */
  get command(): string {
    return [...(this.#launch.entrypoint ?? []), ...(this.#launch.command ?? [])].join(' ');
  }

  /** The scripts that its command names, whether they are mounted or copied into its image. */
  get scripts(): readonly string[] {
    const { project, service } = this;
    return this.words.flatMap((word) => {
      if (!word.startsWith('/') && !word.endsWith('.sh')) return [];
      return (
        (word.startsWith('/') ? mountedText(project, service, word) : undefined) ??
        this.#files.get(basename(word)) ??
        []
      );
    });
  }

  /** The text of a script or of settings that its Dockerfile copies, by the name of the file. */
  builtText(name: string): string | undefined {
    return this.#files.get(name);
  }

  get texts(): readonly string[] {
    const { healthcheck, post_start } = this.service;
    this.#texts ??= [
      this.command,
      ...commandsIn([healthcheck, post_start]),
      ...mountedTexts(this.project, this.service),
      ...this.#files.values(),
      // A variable may hold a whole file of settings, as PATRONI_CONFIGURATION does.
      ...Object.values(this.service.environment ?? {}).flatMap((value) => (value?.includes('\n') ? value : [])),
    ].map((text) => text.replace(/^[ \t]*#.*/gm, ''));
    return this.#texts;
  }

  setting(sources: Sources = []): Found | undefined {
    for (const source of sources) {
      const value = this.#expanded(this.#valueFrom(source) ?? '');
      if (value !== '') return { value, source: typeof source === 'string' ? source : 'its login' };
    }
    return undefined;
  }

  isLabelled(pattern: RegExp): boolean {
    return this.labels.some((label) => pattern.test(label));
  }

  mentions(pattern: RegExp): boolean {
    return [...[this.image, this.#base].map(imageName), ...this.words, ...Object.keys(this.variables)].some((word) =>
      pattern.test(word),
    );
  }

  says(pattern: RegExp): boolean {
    return this.texts.some((text) => pattern.test(text));
  }

  /** Those of its Dockerfile, and over them those of the compose file. */
  get variables(): Readonly<Record<string, string | null>> {
    const pairs = this.#instructions('ENV').flatMap((text) => [
      ...text.matchAll(/(?:^(\w+)[ \t]+|(\w+)=)["']?([^\s"']*)/g),
    ]);
    const built = pairs.map(([, spaced, joined, value]) => [spaced ?? joined, value]);
    return { ...Object.fromEntries(built), ...this.service.environment };
  }

  /** The image on which its Dockerfile builds. */
  get #base(): string {
    return (
      this.#instructions('FROM')
        .at(-1)
        ?.replace(/^--\S+\s+/, '')
        .split(/\s/)[0] ?? ''
    );
  }

  /** Its entry point and its command, from its Dockerfile where the compose file gives none. */
  get #launch(): Service {
    const built = (name: string) =>
      this.#instructions(name)
        .slice(-1)
        .map((text) => text.replace(/^\[|\]$|",|"/g, ' ').trim());
    const { entrypoint, command } = this.service;
    return { entrypoint: entrypoint ?? built('ENTRYPOINT'), command: command ?? (entrypoint ? [] : built('CMD')) };
  }

  #instructions(name: string): readonly string[] {
    const lines = (this.#files.get(DOCKERFILE) ?? '').replace(/\\\r?\n/g, ' ').split(/\r?\n/);
    return lines.flatMap((line) => (line.startsWith(`${name} `) ? line.slice(name.length).trim() : []));
  }

  get #files(): ReadonlyMap<string, string> {
    const { build, image } = this.service;
    // One service often builds an image for several.
    const builder = () =>
      Object.values(this.project.services).find((each) => each.build && image && each.image === image);
    this.#built ??= buildTexts(build ? this.service : (builder() ?? {}));
    return this.#built;
  }

  #valueFrom(source: string | RegExp): string | undefined {
    if (typeof source !== 'string') return this.texts.map((text) => source.exec(text)?.[1]).find(Boolean);
    if (source.startsWith('-')) return optionOf(this.#launch, source);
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
export function viewOf(project: Project, name: string): CachedServiceView {
  const service = project.services[name] ?? {};
  const known = views.get(service) ?? new Map<string, CachedServiceView>();
  const view = known.get(name) ?? new CachedServiceView(project, name, service);
  views.set(service, known.set(name, view));
  return view;
}
