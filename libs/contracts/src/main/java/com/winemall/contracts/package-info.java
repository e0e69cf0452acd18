/// Topics, messages and IDs that services exchange. The golden JSON files in the tests keep their
/// format compatible.
@NullMarked
package com.winemall.contracts;

import org.jspecify.annotations.NullMarked;
