// Uses only what the generator made of the OpenAPI document, and Web Crypto.
// GeneratedClientsIT checks its types and runs it.
import { ApiClientRecord, ApiKindChoice, ApiPayRecord, ApiResponseRecord, DefaultApi, Prepared } from './api/index';
import { Configuration } from './api/runtime';

declare const process: { argv: string[] };

const api = new DefaultApi();
const toHex = (bytes: ArrayBuffer) =>
  Array.from(new Uint8Array(bytes), (byte) => byte.toString(16).padStart(2, '0')).join('');
const fromHex = (hex: string) => Uint8Array.from(hex.match(/../g) ?? [], (pair) => parseInt(pair, 16));

function expectSame(sent: unknown, received: unknown) {
  const [before, after] = [JSON.stringify(sent), JSON.stringify(received)];
  if (before !== after) throw new Error(`sent ${before}, received ${after}`);
}

async function submitAndRead() {
  const pair = (await crypto.subtle.generateKey('Ed25519', false, ['sign'])) as CryptoKeyPair;
  const key = toHex(await crypto.subtle.exportKey('raw', pair.publicKey));
  const tag = toHex(new TextEncoder().encode('tallystick/acct \x01'));
  const sender = toHex(await crypto.subtle.digest('SHA-256', fromHex(tag + key)));
  const submit = async ({ body, message }: Prepared) => {
    const signature = toHex(await crypto.subtle.sign('Ed25519', pair.privateKey, fromHex(message)));
    return api.submit({ submission: { body, signatures: [`ed25519:${key}:${signature}`] } });
  };

  const issue = { symbol: 'EUR', to: sender, amount: '9007199254740993' };
  const { status, receipt } = await submit(await api.prepareTokenIssue({ tokenIssueDraft: { sender, call: issue } }));
  const balance = await api.queryTokenBalanceOf({ tokenBalanceOfRecord: { asset: receipt?.result, account: sender } });
  console.log(status, balance.value);

  const add = { number: '7', type: 'book' };
  const added = await submit(await api.prepareApiAdd({ apiAddDraft: { sender, call: add } }));
  expectSame(add, added.receipt?.call.value);
}

async function echo() {
  const response: ApiResponseRecord = {
    type: 'FOO_BAR',
    kinds: Object.values(ApiKindChoice),
    gaps: [1, null],
    circles: [{ size: 1 }],
    grid: [[{ size: 2 }]],
  };
  expectSame(11, new Set(response.kinds).size);
  expectSame(response, (await api.queryApiResponse({ apiResponseRecord: response })).value);

  const pay: ApiPayRecord = {
    shapes: [{ type: 'Square', size: 1 }, { type: 'Dot' }],
    shape: { type: 'Circle', size: 2 },
    payment: { _type: 'Card', type: 'debit' },
  };
  expectSame(pay, (await api.queryApiPay({ apiPayRecord: pay })).value);
  const drawing = { slots: [null], rows: [[{ _type: 'Dot' }]] };
  expectSame(drawing, (await api.queryApiDrawing({ apiDrawingRecord: drawing })).value);
  expectSame({ size: 1 }, (await api.queryApiInherited({ body: { size: 1 } })).value);
  const terms = { day: '2026-01-31', month: '2026-02', term: '-PT0.5S', rate: '1.000000000000000001' };
  expectSame(terms, (await api.queryApiTerms({ apiTermsRecord: terms })).value);
  expectSame({ url: 1, uRL: 2 }, (await api.queryApiUrl2({ body: { url: 1, uRL: 2 } })).value);
  expectSame(true, (await api.queryCarPark2Fee({ carPark2FeeRecord: { paid: true } })).value);
  expectSame(5, (await api.queryCarPark2Fee2({ carPark2Fee2Record: { cents: 5 } })).value);
}

async function deposit() {
  const signedIn = new DefaultApi(new Configuration({ accessToken: process.argv[2] }));
  await signedIn.depositApiContact({ apiContactRecord: { name: 'Zoë Şahin', about: 'sports' } });
  await signedIn.depositApiLetter({ apiLetterRecord: { name: 'Zoë Şahin', scan: btoa('scanned') } });
}

// Keywords are fields like any other.
export const keywords = (client: ApiClientRecord): number => client._function + client._delete + client.then;

submitAndRead()
  .then(echo)
  .then(deposit)
  .then(() => console.log('all values came back'));
