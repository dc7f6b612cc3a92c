// Entry point of the saved print station.
import { town } from '../common/town.js';
import { showPrintStation } from '../kit/print/station.js';
import './templates.js';

showPrintStation((facts) => Object.assign(town, facts));
