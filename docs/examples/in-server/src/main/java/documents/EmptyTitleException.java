// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package documents;

public class EmptyTitleException extends Exception {
    private static final long serialVersionUID = 1L;
}
