import { testCommands } from './commands.ts';

// The README and the quickstart are for a new project, and so have their own test.
testCommands((path) => path !== 'README.md' && path !== 'docs/quickstart.md');
