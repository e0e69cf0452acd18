-- Gives free units to the queue.
return serve_waitlists(ARGV[1], tonumber(ARGV[2]))
