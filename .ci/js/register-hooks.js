// For `node --import`: installs the hooks of served-modules.js before a test is loaded.
import { register } from 'node:module';

register('./served-modules.js', import.meta.url);
