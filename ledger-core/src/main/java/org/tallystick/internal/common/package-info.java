/** What the public packages and every other part build on: encodings, cryptography, schemas and the runtime. */
package org.tallystick.internal.common;
