// The rows of an order that admits or dismisses shops.
import { defineOrderItems } from '../kit/oversight.js';
import { t } from './texts.js';

defineOrderItems({
  'shops.admits': ({ name, title }) => ({ name, what: t('item.admits', { title }) }),
  'shops.dismisses': ({ name, title }) => ({ name, what: t('item.dismisses', { title }) }),
});
