// Registers the notice about a resident's new device, for benefits and care alike.
import { deviceNotice } from '../kit/devices.js';
import { defineLetterTemplate } from '../kit/kit.js';
import { town } from './town.js';

defineLetterTemplate('new-device', (notice) =>
  deviceNotice(notice, { sender: [town.name, town.address], pages: town.publicUrl, help: town.help }),
);
