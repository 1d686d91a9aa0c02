/** What it takes to find and run Node.js, the shell and Java, and to read paths and times as the kit does. */
const needed = ['PATH', 'JAVA_HOME', 'LD_LIBRARY_PATH', 'TMPDIR', 'TMP', 'TEMP', 'LANG', 'LC_ALL', 'LC_CTYPE', 'TZ'];

/** The variables that the supervisor gets, and the frontend from it. Any other one may hold a key or a token. */
export function supervisorEnvironment(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  return Object.fromEntries(Object.entries(env).filter(([name]) => needed.includes(name)));
}
