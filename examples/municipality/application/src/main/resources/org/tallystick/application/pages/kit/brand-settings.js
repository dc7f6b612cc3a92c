// The default branding. `Branding` on the server replaces this file with the organisation's settings.

/** @type {{logo?: string, privacy?: string, accessibility?: string, names: Record<string, string>}} */
export default { names: {} };
