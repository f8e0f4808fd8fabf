// ESLint runs from the root of the repository, because it looks at no file above the folder in which it runs.
// typescript-eslint needs the API of TypeScript 6, so package.json gives that the name `typescript`. `tsc` is TypeScript 7.

import typescript from 'typescript-eslint';

export default [
  { ignores: ['lib/Services/View/page/*.js'] },
  ...typescript.configs.recommended,
  // What a file of the page defines is used by the others.
  { files: ['lib/Services/View/page/*.ts', 'tools/web/src/page/*.ts'], languageOptions: { sourceType: 'script' },
    rules: { '@typescript-eslint/no-unused-vars': ['error', { vars: 'local' }] } },
];
