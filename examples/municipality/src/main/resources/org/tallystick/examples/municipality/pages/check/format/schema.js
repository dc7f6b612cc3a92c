// The part of the `certificates` contract's schema that a checker needs. Released records never change, so the checker
// bundles the schema instead of trusting a server for it. A test compares it with the contract's schema.

/** @type {any} a `Schema` with only these members */
export const SCHEMA = {
  contract: 'certificates',
  tables: [
    { name: 'head', key: { type: 'nothing' }, value: { type: 'named', of: ['Head'] } },
    { name: 'kinds', key: { type: 'int' }, value: { type: 'named', of: ['Kind'] } },
    { name: 'keys', key: { type: 'int' }, value: { type: 'named', of: ['IssuerKey'] } },
    { name: 'statusPages', key: { type: 'PageId' }, value: { type: 'bytes', max: 65535 } },
    { name: 'vouchers', key: { type: 'PageId' }, value: { type: 'named', of: ['Vouchers'] } },
  ],
  types: {
    Head: [
      { name: 'kinds', type: 'int' },
      { name: 'keys', type: 'int' },
      { name: 'at', type: 'instant' },
    ],
    Kind: [
      { name: 'number', type: 'int' },
      { name: 'version', type: 'int' },
      { name: 'definition', type: 'Definition' },
    ],
    Definition: [
      { name: 'issuer', type: 'text', max: 64 },
      { name: 'name', type: 'text', max: 32 },
      { name: 'issuerName', type: 'Wording' },
      { name: 'title', type: 'Wording' },
      { name: 'fields', type: 'list', of: { type: 'Field' }, max: 16 },
      { name: 'longest', type: 'duration' },
    ],
    Wording: [
      { name: 'nl', type: 'text', max: 80 },
      { name: 'en', type: 'text', max: 80 },
    ],
    Field: [
      { name: 'name', type: 'text', max: 32 },
      { name: 'label', type: 'Wording' },
      { name: 'type', type: 'ValueType' },
      { name: 'identifies', type: 'boolean' },
      { name: 'age', type: 'optional', of: { type: 'Age' } },
    ],
    Age: [
      { name: 'field', type: 'text', max: 32 },
      { name: 'years', type: 'int' },
    ],
    ValueType: ['TEXT', 'DATE', 'NUMBER', 'YES_NO'],
    IssuerKey: [
      { name: 'number', type: 'int' },
      { name: 'terms', type: 'KeyTerms' },
      { name: 'signsUntil', type: 'instant' },
      { name: 'stolen', type: 'optional', of: { type: 'instant' } },
      { name: 'revoked', type: 'int' },
      { name: 'vouched', type: 'int' },
    ],
    KeyTerms: [
      { name: 'issuer', type: 'text', max: 64 },
      { name: 'publicKey', type: 'bytes', max: 33 },
      { name: 'from', type: 'instant' },
      { name: 'until', type: 'instant' },
      { name: 'expires', type: 'instant' },
      { name: 'address', type: 'text', max: 200 },
      { name: 'chain', type: 'list', of: { type: 'X509' }, max: 3 },
    ],
    X509: [{ name: 'der', type: 'bytes', max: 2048 }],
    PageId: [
      { name: 'key', type: 'int' },
      { name: 'page', type: 'int' },
    ],
    Vouchers: [{ name: 'fingerprints', type: 'list', of: { type: 'hash' }, max: 65535 }],
  },
};
