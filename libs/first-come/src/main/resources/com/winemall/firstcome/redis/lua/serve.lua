-- Gives free units to the waitlist.
return serve_waitlists(ARGV[1], tonumber(ARGV[2]))
