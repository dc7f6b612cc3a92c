/** Application queries and signing account clients. */
package org.tallystick.internal.node.query;
