/** What the gateway sends: whole answers, event streams, problems, and the documents in them. */
package org.tallystick.gateway.internal.reply;
