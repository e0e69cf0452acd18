-- Decides about arrivals, in their order. Returns the entries of a draw that was due, and a reply for each
-- arrival, or one for a range of waitlist positions. docs/reference/admission-log.md has the rules.
local writer, steps_left, watermark = ARGV[1], tonumber(ARGV[2]), tonumber(ARGV[3]) or math.huge
local ticket_seed, terms_count = ARGV[4], tonumber(ARGV[5]) or 0

-- Without a writer, the script decides about one arrival and changes nothing. It replies POSSIBLE where it would write.
local is_dry_run = writer == ''

-- Most arrivals of a batch request the same, so each distinct set of terms is sent once, as these arguments.
local TERMS = { 'minimum', 'accepts_fewer', 'ticket',
  -- How long before an opening the arrival takes part in the lottery.
  'window',
  -- This person's opening, only in a pool that opens in waves.
  'opens',
  -- JSON with `item`, `quantity` and `size` for each item. With waves, a line also has this person's limit
  -- `per_person`, and the `holdbacks`: the units for later waves, as 'until:units' in the order of their times.
  'lines' }

-- Each remaining argument is an arrival: 'terms|person|lot|reference|at|request'. `terms` is an index from 1, and `at`
-- is when the arrival reached the gateway.
local function read_arrivals()
  local all_terms, arrivals, next_argument = {}, {}, 6
  for i = 1, terms_count do
    local terms = {}
    for _, name in ipairs(TERMS) do
      terms[name], next_argument = ARGV[next_argument], next_argument + 1
    end
    -- The arrivals share these lines. A draw changes only its own copies.
    terms.lines = cjson.decode(terms.lines)
    all_terms[tostring(i)] = terms
  end
  for i = next_argument, #ARGV do
    local index, person, lot, reference, at, request = string.match(ARGV[i], '^(%d+)|([^|]*)|([^|]*)|([^|]*)|(%d*)|(.*)$')
    local terms = all_terms[index]
    arrivals[#arrivals + 1] = { person = person, lot = lot, reference = reference, at = at, request = request,
      minimum = terms.minimum, accepts_fewer = terms.accepts_fewer, ticket = terms.ticket, window = terms.window,
      opens = terms.opens, lines = terms.lines }
  end
  return arrivals
end

-- Deciding about these people of the batch needs no lookup, so a rejection costs no Redis command.
local newcomers = {}

-- A caller waits for a draw that is at most this many microseconds away.
local JUST_BEFORE = 1000000

-- An arrival is dated back, and a draw is delayed, by at most this many microseconds.
local LAG_MAX = 30000000

-- A Redis that has lost a pool has lost the watermarks, too. Every gateway reports again within this time.
local REPORTS_WITHIN = 2000000
local EPOCH_OF_FIRST_BUILD = 2

local state, run, has_waitlist, rate, opens_of_pool, closes = unpack(redis.call('HMGET',
    POOL, 'state', 'run', 'hasWaitlist', 'rate', 'opens', 'closes'))

-- `now` is set to the time of the arrival that is being decided. `last_arrival` is that of the last ticket or
-- draw, and never goes back.
local clock, last_arrival = now, math.max(number('lastArrival'), now - LAG_MAX)

if number('epoch') > EPOCH_OF_FIRST_BUILD and clock < number('since') + REPORTS_WITHIN then
  watermark = 0
end

-- No gateway still holds an entry that it received before this time.
local function complete_until()
  return math.max(math.min(watermark, clock), last_arrival)
end

-- The results are counted here, and added to the pool's counters once for the whole batch.
local counts = {}

-- A reply without a result is retried by the caller, so a request is counted with its result. People who
-- came early are counted when they fetch theirs.
local function counted_reply(arrival, counter, ...)
  if not arrival.is_drawn then
    counts.requests = (counts.requests or 0) + 1
    if counter then
      counts[counter] = (counts[counter] or 0) + 1
    end
  end
  return { ... }
end

-- The units that are kept for later waves, and when the next one opens.
local function holdback_at(line, at)
  if not line.holdbacks then
    return 0
  end
  for holdback_until, units in string.gmatch(line.holdbacks, '(%d+):(%d+)') do
    if at < tonumber(holdback_until) then
      -- An item grows and shrinks by the units of its last wave, also between a lot and its draw.
      local growth = line.item_quantity and units ~= '0' and number(of(line.item, 'quantity')) - line.item_quantity
      return math.max(0, units + (growth or 0)), tonumber(holdback_until)
    end
  end
  return 0
end

local function filter(list, is_wanted)
  local found = {}
  for _, it in ipairs(list) do
    if is_wanted(it) then
      found[#found + 1] = it
    end
  end
  return found
end

-- Finds the line or the admission of an item.
local function with_item(list, item)
  for _, it in ipairs(list) do
    if it.item == item then
      return it
    end
  end
end

local function is_requested(line)
  return line.quantity > 0
end

local function limit_of(line)
  return line.per_person or tonumber(field(of(line.item, 'perPerson'))) or math.huge
end

local function units_bought(admission)
  return admission and admission.sold + (admission.state == 'S' and admission.quantity or 0) or 0
end

-- Whether an arrival requests the same units as the request that led to these admissions.
local function is_same_request(arrival, requested, admissions)
  local accepts_fewer = arrival.accepts_fewer == '1'
  for _, it in ipairs(admissions) do
    local line = with_item(requested, it.item)
    if not line or accepts_fewer ~= (it.up_to ~= '0')
        or line.quantity ~= tonumber(accepts_fewer and it.up_to or it.quantity) then
      return false
    end
  end
  return accepts_fewer or #admissions == #requested
end

-- Packs those of these admissions that have the lowest number. The others came from waitlists later.
local function pack_first(admissions)
  local lowest, packed = math.huge, {}
  for _, it in ipairs(admissions) do
    lowest = math.min(lowest, it.number)
  end
  for _, it in ipairs(admissions) do
    packed[#packed + 1] = tonumber(it.number) == lowest and pack(it) or nil
  end
  return unpack(packed)
end

local function is_unwritten(admission)
  return admission.state == 'h' or admission.state == 'w'
end

local function is_unpaid(admission)
  return admission.state == 'H'
end

-- The reply to a person who has admissions already, or had some for this request.
local function reply_to_retry(arrival, requested, existing)
  local person, request = arrival.person, arrival.request
  local before = request ~= '' and admissions_of(person, request) or {}
  if #existing + #before == 0 then
    return nil
  end
  if #filter(existing, is_unwritten) > 0 then
    return { 'UNWRITTEN' }
  end
  local live = filter(existing, function(it) return it.request == request and (is_unpaid(it) or waits(it)) end)
  local is_same = #live > 0 and is_same_request(arrival, requested, live)
  if is_same and redis.call('SREM', UNREPORTED, person) == 1 then
    -- Decided at the opening, and reported now.
    local held = filter(live, is_unpaid)
    return counted_reply(arrival, nil, #held > 0 and 'ADMITTED_EARLY' or 'JOINED_EARLY', positions(existing), pack_first(held))
  end
  if request ~= '' and #before == 0 and #live > 0 and not is_same then
    return counted_reply(arrival, 'duplicates', 'KEY_REUSED')
  end
  if #filter(existing, function(it) return waits(it) and with_item(requested, it.item) end) == #requested then
    return counted_reply(arrival, 'duplicates', 'WAITLISTED', positions(existing))
  end
  if #before > 0 then
    if not is_same_request(arrival, requested, before) or not (is_same or #filter(live, waits) == 0) then
      return counted_reply(arrival, 'duplicates', 'KEY_REUSED')
    end
    return counted_reply(arrival, 'duplicates', 'SAME', positions(existing), pack_first(before))
  end
  for _, it in ipairs(existing) do
    local line = it.state == 'S' and with_item(requested, it.item)
    if is_unpaid(it) or (line and units_bought(it) + line.quantity > limit_of(line)) then
      return counted_reply(arrival, 'duplicates', 'ALREADY', pack(it))
    end
  end
end

local function reply_over_limit(arrival, requested)
  for _, line in ipairs(requested) do
    if line.quantity > limit_of(line) then
      return counted_reply(arrival, nil, 'TOO_MANY', limit_of(line))
    end
  end
end

-- The minimum yields to what the person could get at the time `at` if all unpaid units came back, so holding units
-- from a second account does not lower it. Neither do the person's own purchases, which could be cancelled
-- afterwards. Only the units that the person gets now count towards it. A lot was checked when it was taken.
local function reply_below_minimum(arrival, existing, at)
  if arrival.minimum == '0' or arrival.is_drawn then
    return nil
  end
  local possible, counted = 0, 0
  for _, line in ipairs(arrival.lines) do
    local item = line.item
    local bought = units_bought(with_item(existing, item))
    local free = number(of(item, 'free')) - holdback_at(line, at)
    local unsold = is_open(item) and free + number(of(item, 'held')) or 0
    possible = possible + (bought + math.max(0, math.min(unsold, limit_of(line) - bought))) * line.size
    if at > now or waitlist_length(item) == 0 then
      counted = counted + math.max(0, math.min(line.quantity, free, limit_of(line) - bought)) * line.size
    end
  end
  local minimum = math.min(arrival.minimum, possible)
  return counted < minimum and counted_reply(arrival, nil, 'BELOW_MINIMUM', minimum)
end

local function is_entry_queue_empty()
  return number('lastTurn') <= clock
end

-- The entry queue admits one arrival every 1/rate seconds, and up to `rate` at once after a pause. An arrival
-- that gets no units skips it while it is empty. While others have a slot, a new arrival gets a later one. Returns
-- nothing for a person who may go on.
local function reply_of_entry_queue(arrival, gets_units)
  local person, ticket = arrival.person, arrival.ticket
  local slot = rate ~= '0' and slot_of(person)
  if ticket ~= '' and (not slot or ticket ~= slot.ticket) then
    return counted_reply(arrival, nil, 'UNKNOWN_TICKET')
  end
  if rate == '0' then
    return nil
  end
  if not slot and (gets_units or not is_entry_queue_empty()) then
    local due = math.max(number('nextDue'), clock - 1000000) + 1000000 / tonumber(rate)
    set('nextDue', digits(due))
    local too_many = due > clock
    local at = too_many and due + CALLED_AHEAD or number('lastTurn')
    if at > clock then
      slot = { at = at, ticket = redis.sha1hex(person .. ticket_seed) }
      set('lastTurn', digits(at))
      redis.call('HSET', ENTRY_QUEUE, person, string.format('%.0f|%s', at, slot.ticket))
    end
    if too_many then
      count('queued')
    end
  end
  if slot and slot.at - clock >= CALLED_AHEAD then
    return counted_reply(arrival, nil, queued(slot, clock))
  end
  if slot and slot.at > clock then
    return { 'SOON', math.ceil((slot.at - clock) / 1000) }
  end
  redis.call('HDEL', ENTRY_QUEUE, person)
end

local next_lot = first_lot()

-- A person has one lot. The first arrival counts. A later one stores that lot once more, so that no reply
-- confirms a lot whose commit is still in progress.
local function join_lottery(arrival, existing, opens)
  local first = arrival_of(arrival.lot)
  local rejection = not first and reply_below_minimum(arrival, existing, opens)
  if rejection or is_dry_run then
    return rejection or { 'POSSIBLE' }
  end
  if not first then
    first = arrival
    first.draw_at = digits(opens)
    for _, line in ipairs(first.lines) do
      line.item_quantity = line.item_quantity or line.holdbacks and field(of(line.item, 'quantity'))
    end
    save_lot(first)
    next_lot = first_lot()
  end
  local entry = append_lot(writer, 'UNDRAWN', first)
  if opens - now > JUST_BEFORE then
    return { 'IN_LOTTERY', entry }
  end
  -- If the gateway's clock is behind, it has to wait although the opening has come here.
  return { 'DRAWN_SOON', entry, math.ceil((opens > clock and opens - clock or opens - now) / 1000) }
end

-- Returns the units that are kept for later waves, the next opening, and whether its lottery takes entries.
local function next_wave_of(arrival, line)
  local holdback, opens = holdback_at(line, now)
  return holdback, opens, holdback > 0 and opens - now <= tonumber(arrival.window) and is_open(line.item)
end

-- What one line could get: 'UNITS' and how many, 'LOT' and the opening, 'WAITLIST', or nothing.
local function chance_of(arrival, line)
  local item, window = line.item, tonumber(arrival.window)
  local holdback, next_wave, is_next_lottery_open = next_wave_of(arrival, line)
  local free = number(of(item, 'free')) - holdback
  local units = needed(line.quantity, arrival.accepts_fewer == '1', free)
  -- Units can come back between two parts of a draw. No lot gets what a better one was denied.
  local rejection = arrival.is_drawn and of(item, 'rejected:' .. arrival.draw_at)
  local rejected = rejection and tonumber(field(rejection)) or math.huge
  local fits = state == 'OPEN' and free >= units and units < rejected and waitlist_length(item) == 0
  local is_wide_draw = arrival.is_drawn and window > JUST_BEFORE
  if not fits and rejection and units < rejected then
    set(rejection, units)
  end
  if not fits and is_wide_draw and holdback > 0 then
    line.waitlist_ends = digits(next_wave - window)
    limit_waitlist(line)
  end
  -- People of an earlier wave take part in the lottery of the next one, like all others. So do the units that
  -- come back meanwhile, if lots of that wave have lost.
  if is_next_lottery_open and (not fits or number(of(item, 'waitlistEnds')) == next_wave - window) then
    return 'LOT', next_wave
  end
  if fits then
    return 'UNITS', units
  end
  -- The item's own waitlist begins when nothing is kept any more. The lots of a wide lottery wait in any case, so that
  -- a unit that a winner does not take goes to the next lot.
  local may_wait = (has_waitlist == '1' and holdback == 0) or is_wide_draw
  return may_wait and is_open(item) and not wants_too_much(item, units, free) and 'WAITLIST'
end

local function new_admission(arrival, existing, line, units, ticket)
  local last = with_item(existing, line.item)
  return { item = line.item, state = 'w', ticket = digits(ticket), number = '0',
    quantity = units, up_to = arrival.accepts_fewer == '1' and line.quantity or '0',
    sold = units_bought(last), arrived = digits(now), admitted = '0',
    reference = arrival.reference, bought = last and last.reference or '', request = arrival.request }
end

-- Admits the person to the `granted` units, and to the waitlists of the lines `to_waitlist`.
local function admit_or_waitlist(arrival, existing, granted, to_waitlist)
  local person, admissions = arrival.person, {}
  newcomers[person] = nil
  redis.call('SREM', UNREPORTED, person)
  last_arrival = math.max(last_arrival, now)
  for i, grant in ipairs(granted) do
    admissions[i] = new_admission(arrival, existing, grant.line, grant.units, add('tickets', 1))
  end
  if #granted > 0 then
    admit(person, admissions)
  end
  for _, line in ipairs(to_waitlist) do
    local it, holdback = new_admission(arrival, existing, line, line.quantity, add('tickets', 1)), holdback_at(line, now)
    if #admissions > 0 then
      -- A position on a waitlist is admitted on its own, so it needs a UUID of its own.
      it.reference = string.sub(it.reference, 1, 24) .. string.sub(redis.sha1hex(of(it.item, it.reference)), 1, 12)
    end
    if holdback > 0 then
      line.waitlist_units = digits(number(of(it.item, 'quantity')) - holdback)
      limit_waitlist(line)
    end
    save(person, it)
    add_to_waitlist(person, it)
    it.change, it.position = 'JOINED', waitlist_length(it.item)
    table.insert(admissions, it)
  end
  local entry = append(writer, person, admissions)
  return counted_reply(arrival, #granted == 0 and 'waiting', #granted > 0 and 'ADMITTED' or 'JOINED', entry, positions(existing))
end

local function decide_lines(arrival, requested, existing)
  local granted, to_waitlist, next_wave, is_waiting = {}, {}, nil, false
  for _, line in ipairs(requested) do
    local chance, value = chance_of(arrival, line)
    if waits(with_item(existing, line.item)) then
      is_waiting = true
    elseif chance == 'UNITS' then
      table.insert(granted, { line = line, units = value })
    elseif chance == 'WAITLIST' then
      table.insert(to_waitlist, line)
    elseif chance == 'LOT' then
      next_wave = value
    end
  end
  -- Waitlists are served one by one, so they cannot give several items together.
  if arrival.accepts_fewer ~= '1' and #requested > 1 and #granted < #requested then
    granted, to_waitlist, is_waiting = {}, {}, false
  end
  if #granted == 0 and next_wave then
    return join_lottery(arrival, existing, next_wave)
  end
  if state == 'PAUSED' then
    return counted_reply(arrival, nil, 'PAUSED')
  end
  if #granted + #to_waitlist == 0 then
    return is_waiting and counted_reply(arrival, 'duplicates', 'WAITLISTED', positions(existing))
      or counted_reply(arrival, 'soldOut', 'SOLD_OUT')
  end
  return #granted > 0 and reply_below_minimum(arrival, existing, now)
    or is_dry_run and { 'POSSIBLE' }
    or not arrival.is_drawn and reply_of_entry_queue(arrival, #granted > 0)
    or admit_or_waitlist(arrival, existing, granted, to_waitlist)
end

-- A paused pool still takes lots for its next wave.
local function reply_of_pause(arrival, requested)
  return state == 'PAUSED'
    and #filter(requested, function(line) return select(3, next_wave_of(arrival, line)) end) == 0
    and counted_reply(arrival, nil, 'PAUSED')
end

local function decide(arrival)
  local opens = tonumber(arrival.opens) or tonumber(opens_of_pool)
  if closes ~= '' and now >= tonumber(closes) then
    return counted_reply(arrival, nil, 'CLOSED')
  end
  if opens - now > tonumber(arrival.window) then
    return counted_reply(arrival, nil, 'NOT_OPEN')
  end
  local requested = filter(arrival.lines, is_requested)
  if opens > now then
    return reply_over_limit(arrival, requested) or join_lottery(arrival, {}, opens)
  end
  local is_known = not newcomers[arrival.person]
  local existing = is_known and admissions_of(arrival.person) or {}
  return is_known and reply_to_retry(arrival, requested, existing) or reply_of_pause(arrival, requested)
    or reply_over_limit(arrival, requested) or decide_lines(arrival, requested, existing)
end

local is_ready = (state == 'OPEN' or state == 'PAUSED') and not is_outdated(run)

-- Lowers each line to what the person has not bought yet, unless that would leave nothing to request.
local function lower_to_limits(arrival)
  local existing = admissions_of(arrival.person)
  local function rest_of(line)
    return math.max(0, math.min(line.quantity, limit_of(line) - units_bought(with_item(existing, line.item))))
  end
  if #filter(arrival.lines, function(line) return rest_of(line) > 0 end) > 0 then
    for _, line in ipairs(arrival.lines) do
      line.quantity = rest_of(line)
    end
  end
  return arrival
end

if is_dry_run then
  return is_ready and decide(lower_to_limits(read_arrivals()[1])) or { state == 'CLOSED' and 'CLOSED' or 'NOT_READY' }
end

local entries_of_draw = {}
assigns_entries_at_end = true

-- Decides about the lowest lot, as of its opening.
local function draw_next_lot()
  local arrival = arrival_of(next_lot.lot)
  local draw_at = arrival.draw_at
  delete_lot(arrival.lot)
  arrival.is_drawn, now = true, next_lot.opens
  last_arrival = math.max(last_arrival, now)
  local reply = decide(arrival)
  if type(reply[2]) == 'table' then
    table.insert(entries_of_draw, reply[2])
  end
  if reply[1] == 'ADMITTED' or reply[1] == 'JOINED' then
    redis.call('SADD', UNREPORTED, arrival.person)
  end
  if reply[1] == 'JOINED' then
    count('waiting')
  end
  -- The arrival may have gone on to the lottery of the next wave.
  arrival.draw_at = draw_at
  table.insert(entries_of_draw, append_lot(writer, 'DRAWN', arrival))
  next_lot = first_lot()
end

local function dismiss_next_of_wave(item)
  local person = waitlist_head(item, 1)[1]
  if person then
    table.insert(entries_of_draw, dismiss(writer, person, admission_of(person, item)))
  else
    set(of(item, 'waitlistUnits'), false)
  end
end

local function next_step()
  local is_lot_due = state == 'OPEN' and next_lot and next_lot.opens <= complete_until()
  local item = item_with_waitlist_over(is_lot_due and next_lot.opens or clock)
  if item then
    return function() dismiss_next_of_wave(item) end
  end
  return is_lot_due and draw_next_lot
end

-- Nothing is decided until the last part of a draw is stored. If Redis lost that part but not what followed,
-- its lots would be drawn again behind later people. An entry that cannot be stored stops the pool only once.
local is_all_stored = redis.call('XLEN', ENTRIES) == 0
local is_draw_unstored = not is_all_stored and clock < number('drawnAt') + LAG_MAX
if is_all_stored then
  set('drawnAt', false)
end

-- Draws the lotteries that are complete. They keep their lots during a pause. Returns false if something is left
-- to do, to keep the script short.
local function draw()
  if is_draw_unstored then
    return false
  end
  local step = next_step()
  while step and steps_left > 0 do
    step()
    step, steps_left = next_step(), steps_left - 1
  end
  return not step
end

-- Whether an arrival came after an opening for whose lottery a gateway may still hold entries.
local function awaits_gateways(arrival)
  local from = complete_until()
  local function is_between(opens)
    return from < tonumber(opens) and tonumber(opens) <= now
  end
  for opens in string.gmatch(arrival.lines[1].holdbacks or '', '(%d+):') do
    if is_between(opens) then
      return true
    end
  end
  return is_between(opens_of_pool)
end

-- Each ticket has a time of its own, which is later than that of the one before.
local function time_of(arrival)
  return math.max(math.min(tonumber(arrival.at) or clock, clock), last_arrival + 1)
end

local function reply_to(arrival)
  if not draw() then
    return { 'BEHIND' }
  end
  now = time_of(arrival)
  return awaits_gateways(arrival) and { 'BEHIND' } or decide(arrival)
end

-- Returns the line whose waitlist this newcomer has just joined, if the next newcomer with the same terms can only
-- join it, too. Joining changes nothing but the waitlist's length, and here no rule depends on the time any more.
local function line_of_range(arrival)
  local requested = filter(arrival.lines, is_requested)
  return #requested == 1 and arrival.ticket == '' and is_entry_queue_empty() and not next_lot
    and not select(2, holdback_at(requested[1], now)) and requested[1]
end

-- Gives the next positions on the waitlist of `line` to the newcomers from arrivals[first] on who have the same terms
-- as the one before. They share their commands, and one entry with a line for each.
-- Returns the reply for all of them, and their number.
local function join_in_range(arrivals, first, line)
  local item, leader, ends = line.item, arrivals[first - 1], tonumber(closes) or math.huge
  local ticket, length = number('tickets'), waitlist_length(item)
  local admission = new_admission(leader, {}, line, line.quantity, ticket)
  local people, admissions, scores, changes = {}, {}, {}, {}
  for i = first, #arrivals do
    local arrival, at = arrivals[i], time_of(arrivals[i])
    local person, n = arrival.person, #people + 1
    if arrival.lines ~= leader.lines or not newcomers[person] or at >= ends
        or string.find(arrival.request, '\n', 1, true) then
      break
    end
    newcomers[person], last_arrival, clock = nil, at, clock + 1
    admission.ticket, admission.arrived = digits(ticket + n), digits(at)
    admission.reference, admission.request = arrival.reference, arrival.request
    local name, packed = of(item, person), pack(admission)
    people[n], changes[n] = person, person .. '|JOINED|' .. digits(length + n) .. '|0|' .. packed
    admissions[2 * n - 1], admissions[2 * n] = name, packed
    scores[2 * n - 1], scores[2 * n] = item * TICKETS_MAX + ticket + n, name
  end
  if #people == 0 then
    return nil, 0
  end
  add('tickets', #people)
  redis.call('SREM', UNREPORTED, unpack(people))
  redis.call('HDEL', ENTRY_QUEUE, unpack(people))
  redis.call('HSET', PEOPLE, unpack(admissions))
  waitlist_lengths[item] = length + redis.call('ZADD', WAITLIST, unpack(scores))
  counts.requests, counts.waiting = counts.requests + #people, counts.waiting + #people
  local entry = append_entry(writer, { 'kind', 'RANGE', 'epoch', field('epoch'), 'changes', table.concat(changes, '\n') })
  return { 'RANGE', entry }, #people
end

if is_ready then
  draw()
end

local arrivals, replies = read_arrivals(), {}
if is_ready then
  newcomers = newcomers_among(arrivals)
end
local decided = 0
while decided < #arrivals do
  local arrival = arrivals[decided + 1]
  local was_newcomer = newcomers[arrival.person]
  -- The reply of a pool that is not ready is not counted: a closed pool's counters are no longer moved to PostgreSQL.
  local reply = is_ready and reply_to(arrival) or { state == 'CLOSED' and 'CLOSED' or 'NOT_READY' }
  -- Deciding takes longer than a microsecond, so the clock stays behind the real time.
  replies[#replies + 1], decided, clock = reply, decided + 1, clock + 1
  local line = was_newcomer and reply[1] == 'JOINED' and line_of_range(arrival)
  if line then
    local range, size = join_in_range(arrivals, decided + 1, line)
    replies[#replies + 1], decided = range, decided + size
  end
end
if is_ready then
  set('lastArrival', digits(last_arrival))
end
if #entries_of_draw > 0 and not field('drawnAt') then
  set('drawnAt', digits(clock))
end
for counter, times in pairs(counts) do
  count(counter, times)
end
assign_entries(writer)
return { entries_of_draw, replies }
