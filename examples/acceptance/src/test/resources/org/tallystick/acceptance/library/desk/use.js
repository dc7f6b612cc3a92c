// Charts of demo data.
import { barChart, card, formatMoney, formatShortMonth, keyFigures, lineChart } from '../kit/kit.js';
import { t } from '../texts.js';

export function drawUse() {
  const labels = Array.from({ length: 9 }, (_, month) => formatShortMonth(`2027-0${month + 1}`));
  const chart = { title: t('use'), axis: t('date'), labels };
  /** @param {number[]} euros of the months from the sixth */
  const ahead = (euros) => [...Array(5).fill(null), ...euros.map((amount) => 100 * amount)];
  const spent = { name: t('spent'), values: [40_000, 95_000, 170_000, 210_000, 290_000, 340_000] };
  const forecast = {
    name: t('forecast'),
    values: ahead([3400, 4000, 4600, 5200]),
    low: ahead([3400, 3800, 4100, 4400]),
    high: ahead([3400, 4200, 5100, 5900]),
  };
  const counts = [
    { name: t('members'), values: [12, 19, 7, 14, 22, 9, 0, 5, 16] },
    { name: t('letters'), values: [15, 20, 9, 14, 25, 11, 2, 6, 18] },
  ];
  return [
    card(
      t('forecast'),
      keyFigures([t('spent'), formatMoney(340_000)], [t('budget'), formatMoney(500_000)]),
      lineChart({
        ...chart,
        series: [spent, forecast],
        format: formatMoney,
        limit: { name: t('budget'), value: 500_000 },
      }),
    ),
    card(t('members'), barChart({ ...chart, series: counts })),
  ];
}
