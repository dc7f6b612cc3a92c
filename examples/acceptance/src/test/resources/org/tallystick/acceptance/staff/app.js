// The pages of StaffRoom: a field to type in, and the list of staff.
import { startApplication } from './kit/kit.js';
import { inputField } from './kit/forms.js';
import { staffList } from './kit/sign-in/staff-screen.js';
import { gate } from './kit/staff.js';

const screens = {
  '': { tab: 'Notes', title: 'Notes', draw: () => inputField('Note', 'note') },
  staff: { tab: 'Staff', title: 'Staff', draw: () => staffList() },
};

const role = async () => ({ screens, gate });

startApplication({ name: () => 'Staff room', roles: { '': role, room: role } });
