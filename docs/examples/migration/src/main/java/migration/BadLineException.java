// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

/** The batch job skips a line that causes this exception. */
public class BadLineException extends Exception {
    private static final long serialVersionUID = 1;
}
