// Paths are relative to the root of the project, from where .ci/javascript starts ESLint.
import js from '@eslint/js';
import globals from 'globals';

const MAX_LINES_OF_A_FUNCTION = 70;

export default [
  js.configs.recommended,
  {
    linterOptions: { reportUnusedDisableDirectives: 'error' },
    languageOptions: { ecmaVersion: 2023, sourceType: 'module' },
    rules: {
      'max-lines-per-function': ['error', MAX_LINES_OF_A_FUNCTION],
      'max-depth': ['error', 4],
      curly: 'error',
      eqeqeq: ['error', 'always', { null: 'ignore' }],
      'id-denylist': ['error', 'one'],
      'no-multi-assign': 'error',
      'no-nested-ternary': 'error',
      'no-return-assign': ['error', 'always'],
      'no-sequences': ['error', { allowInParentheses: false }],
      'no-unused-vars': ['error', { ignoreRestSiblings: true }],
      'no-var': 'error',
      'prefer-const': 'error',
      // Pages show text from the ledger, so they never turn a string into code or markup.
      'no-eval': 'error',
      'no-implied-eval': 'error',
      'no-new-func': 'error',
      'no-restricted-properties': [
        'error',
        ...['innerHTML', 'outerHTML', 'insertAdjacentHTML'].map((property) => ({
          property,
          message: 'Use textContent or append.',
        })),
      ],
    },
  },
  {
    files: ['**/src/main/**'],
    languageOptions: { globals: globals.browser },
  },
  {
    files: ['**/gateway/js/client/**'],
    rules: {
      'no-restricted-syntax': [
        'error',
        {
          selector: "BinaryExpression[operator='**']:not([left.raw=/^[0-9]+$/])",
          message: 'For old targets Babel turns this into Math.pow, which takes no BigInt. Shift or multiply.',
        },
      ],
    },
  },
  {
    files: ['**/src/test/**', '.ci/**', 'ledger-core/docs/site/**'],
    languageOptions: { globals: { ...globals.browser, ...globals.nodeBuiltin } },
  },
];
