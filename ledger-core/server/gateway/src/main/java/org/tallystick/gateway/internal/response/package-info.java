/** Response types: buffered responses, event streams, errors, and their JSON documents. */
package org.tallystick.gateway.internal.response;
