/** What every application with pages needs. */
package org.tallystick.application;
