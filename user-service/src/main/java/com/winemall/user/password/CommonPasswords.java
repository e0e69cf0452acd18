package com.winemall.user.password;

import com.nulabinc.zxcvbn.Zxcvbn;

/// Recognises the passwords that an attacker tries first, with zxcvbn: leaked passwords, words and
/// names, also with small changes, and sequences, repetitions and rows of the keyboard. The
/// dictionaries are loaded with the first new password, so they do not slow down each start.
final class CommonPasswords {

    /// Far more than [LoginAttemptLimiter] lets an attacker try.
    private static final double GUESSES_MIN = 1_000_000;

    /// The work of an estimate grows with the length, so only the beginning is judged.
    private static final int JUDGED_LENGTH = 20;

    private static final Zxcvbn ESTIMATOR = new Zxcvbn();

    private CommonPasswords() {}

    static boolean contains(String password) {
        var beginning = password.substring(0, Math.min(password.length(), JUDGED_LENGTH));
        return ESTIMATOR.measure(beginning).getGuesses() < GUESSES_MIN;
    }
}
