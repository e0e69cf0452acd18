/// The processes of the local mall, and how they are started, checked and stopped.
@NullMarked
package com.winemall.local.parts;

import org.jspecify.annotations.NullMarked;
