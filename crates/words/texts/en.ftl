### Every text of Highwater that readers see, in English. The other languages stand beside this file.
###
### The format is Fluent (https://projectfluent.org). `{ $time }` is filled in when the text is shown.
### Before a text with several of these, a comment names them in the order in which the program gives
### them; a translation may use them in any order.

## Page: frame of the page

page-app-name = Highwater
page-tagline = See what Kafka does when a broker fails.
page-skip-to-cluster = Skip to the cluster
page-presets = Examples
page-preset-menu = Choose an example
page-language = Language
page-no-texts = { $language } didn't load. Check your connection, then choose it again.
page-appearance = Appearance
page-theme-auto = System
page-theme-light = Light
page-theme-dark = Dark
page-share = Share
page-share-title = Title
page-share-note = Note at { $time }
page-share-note-help = What should they look at?
page-share-both = Both show what you see now.
page-share-view = Pictures show the cluster and the charts, not this view.
page-share-stopped = Pictures show the stopped run. The link runs the script again.
page-share-lesson = The link opens this step with the script as it is now, so you can hand it in.
page-share-errors = The script has errors, so the link opens it in the editor, without a run.
page-share-cut = The end was cut off: the limit is { $limit } characters.
page-copy-picture = Copy picture
page-picture-copied = Picture copied. Paste it into a chat or a slide.
page-save-gif = Save GIF
page-gif-drawing = Drawing the GIF…
page-gif-cancel = Cancel
page-embed = Embed
page-link-copied = Link copied. It opens this script at { $time }.
page-link-local = Its address isn't public. Others can open the script with `highwater open LINK`.
page-lesson-local = Its address isn't public. Others can put the part from `#` after the address of any playground.
page-link-by-hand = Copy this link:
page-help = Help
page-help-hint = marks and keys
page-docs = Documentation
page-fidelity = How closely Highwater matches Kafka 4.3.0
page-close = Close
page-undo = Undo
page-tab-script = Script
page-tab-charts = Charts
page-tab-flow = Cluster
page-tab-logs = Logs
page-tab-requests = Requests
page-tab-events = Events
page-tab-why-help = each step and its causes
page-tab-logs-help = of every replica
page-tab-requests-help = who sent what
page-tab-controller-help = epochs
page-tab-events-help = search; charts as a table
page-tab-records-help = lost, late, refused
page-tab-compare-help = and primary/backup
page-views = Views
page-open-playground = Open in playground
page-open-short = Open
page-figure-empty = This figure has no script. Put one into the element as a <pre>, or into a code block just before it.
page-figure-again = Start again
page-figure-no-choice = `{ $text }` is no choice of settings: write a name, a setting and its values, such as `orders min.insync.replicas=1,2,3`
page-figure-no-owner = the script has nothing called `{ $name }`: name a producer, consumer or topic, or write `cluster`
page-figure-no-action = the script has no action with `{ $words }`: add one, or write a setting such as `web acks=1,all`
# $name, $all
page-figure-no-part = a figure has no part `{ $name }`: choose from { $all }
# $change, $error
page-figure-breaks = with `{ $change }`, the script has an error: { $error }
page-figure-bad-time = `{ $name }` must be a time before the end of the run, such as `1.5s`
page-figure-bad-speed = `speed` must be a number above 0, such as `2`

## Page: scripts

page-edited = { $title } (edited)
page-new-script = New script
page-open-file = Open a file
page-open-file-help = Opens a script or a lesson from this device
page-check-setup = Check my setup
page-more = More
page-more-look = Look closer
page-more-experiment = Experiment
page-more-reference = Script reference
page-details-help = expectations, groups, guarantees
page-your-files = Your files
page-choose-line = Click an event's file and line to read the log around it.
page-back-to-script = Back to the script
page-back-to-files = Back to your files
page-back-to-answer = Back to the answer
page-open-as-script = Open as a script
page-apply-fix = Apply and check again
page-applied = These changes were made here, not on your disk. Copy or save the files.
page-copy-file = Copy { $name }
page-save-file = Save { $name }
page-copy = Copy
page-save = Save
page-file-copied = { $name } was copied.
page-file-by-hand = This page may not do that. Select the file's text, and copy it.
page-file-shown = File to show
page-log-line = line { $number }
page-log-moment = Show this moment in the charts
page-no-replay = These lines give no partition's leader and ISR together, so there is nothing to play.
page-show-line = Show this line
page-findings = findings
page-findings-losing = with a loss
page-findings-weak = weak settings
page-simulated = Simulated: { $sentence }
page-replaying = Making the replay…
page-paste-another = Paste another file here
page-own-scripts = Your scripts
page-all-scripts = Show all { $count }
page-not-stored = “{ $script }” isn't saved: this browser's storage is full or blocked.
page-file-not-saved = { $file } isn't saved. Check that “highwater open” still runs: its terminal says more.
page-save-script = Save as a file
page-secret-masked = Passwords and keys are replaced by *** in links and in the browser's storage.
# $reason, $help
page-file-unreadable = Can't open the file: { $reason }. To fix this, { $help }.
page-broker-count =
    { $count ->
        [one] { $count } broker
       *[other] { $count } brokers
    }
page-list-separator = ,{ " " }
page-colon = :{ " " }
page-find-script = A word, an error or a question
page-no-example = No example matches.
page-look-up = Look it up as an error
page-look-up-help = What it means, whether the record was written, and what to check
page-look-up-more = Another error or question
# For the search of lessons: words in them = what people may type instead
page-synonyms = lose = data loss lost messages | crash = down died | writes = unavailable | in-sync replicas = ISR | high watermark = HW
page-rename = Rename
page-rename-script = Rename “{ $script }”
page-script-name = Name of the script
page-delete = Delete
page-delete-script = Delete “{ $script }”
page-script-deleted = “{ $script }” was deleted.

## Page: lessons

page-lesson = Lesson
page-lessons = Lessons
page-lessons-help = Learn replication in eighteen short lessons: guess, run, and reach a goal
page-lessons-missing = The lessons didn't load. Check your connection, then open them again.
page-article = How replication works
page-article-help = New to Kafka? Start here: 20 minutes, with figures to try
# Its file beside the playground, which web/js/article.mjs writes.
page-article-address = learn.html
# $number, $count
page-lesson-step = Step { $number } of { $count }
page-lesson-right = Right.
page-lesson-wrong = Not quite. The right answer is “{ $answer }”.
page-lesson-found = now: { $found }
page-lesson-reached = Goal reached.
page-lesson-over = That was the last step.
page-lesson-code = In the script language
page-lesson-hint = Hint
page-lesson-solve = Show me
page-lesson-replaced = Your script was replaced.
page-lesson-reset = Start again
page-lesson-reset-help = Brings back the script that this step starts from
page-lesson-other-script = The question is about the lesson's script, which you have changed.
page-lesson-linked = This script came with the link.
page-lesson-continue = Continue
page-lesson-next = Next lesson
page-lesson-close = Leave the lesson
page-lesson-copied = Copied.
page-lesson-faults = This lesson has errors
# $line, $problem
page-lesson-fault = Line { $line }: { $problem }.
page-lesson-fault-help = Help: { $help }

## Page: sharing

page-copy-link = Copy link
page-save-svg = Save picture as SVG
page-page-saving = Saving the web page…
page-page-saved = The web page is saved as { $file }.
page-page-masked = Passwords and keys are replaced by *** in it.
page-page-failed = Can't load the files for the web page. Check your connection, then try again.
page-page-blocked = This frame can't save files. Open the playground in a tab of its own.
page-page-too-long = The script is too long for a web page. Shorten it to { $size } kB.
page-link-in-file = The address is that of a file on this computer, so nobody else can open it. To share the script, choose "Save as a web page".
page-no-readers = This copy of Highwater is a single file, which can't read setups or logs, or look up errors.
page-no-readers-help = Use the full playground, or the command line tool: `highwater drill`, `highwater incident` or `highwater lookup`.
page-frame-title = Kafka replication: { $script }
page-embed-copied = Embed code copied. The frame opens this script at { $time }.
page-markdown-copied = Markdown copied. Put the saved picture { $file } beside your file, or drop it into your issue.
page-picture-saved = Picture saved: { $file }
page-picture-failed = The picture couldn't be made. Check your connection and try again, or save it as SVG.
page-nothing-to-draw = There is no picture yet. Run a script without errors first.
page-embed-by-hand = Copy this embed code:
page-markdown-by-hand = Copy this Markdown, and put the saved picture beside your file:
page-picture-by-hand = Right-click the picture, or press and hold it, to copy or save it.

## Page: editor

page-script-label = Script text
page-problem-count =
    { $count ->
        [one] { $count } problem
       *[other] { $count } problems
    }
# $line, $column
page-problem-at = Line { $line }, column { $column }
page-not-run-yet = Not run yet
page-not-listed = { $count } more not shown
# $attribute, $examples
page-figure-ignores = This figure ignores { $attribute }. Values that it can read: { $examples }
page-problems-unlisted = Further problems that are not marked: { $count }
page-no-run = This script has errors and cannot run.
page-no-run-here = Open it in the playground to fix them.
page-severity-error = Error
page-severity-warning = Warning
page-link-length = link of { $count } characters
page-line-added = Added to the script: { $line }
page-reset-to-preset = Restore

## Page: links

page-link-bad = Can't open this link: { $reason }
page-link-bad-help = You see an example instead. Ask for the link again, or choose another example.
page-link-bad-kept = Your script is unchanged. Ask for the link again.
page-link-bad-lesson = This is the step without the script from the link. Ask for the link again.
page-link-no-earlier = This link's earlier run can't be read: { $reason }
page-link-no-earlier-help = You see the link's script without the comparison. Ask for the link again.

## Page: empty script

page-empty-title = Nothing to run yet
page-empty-text = Pick an example, or start from these lines:
page-empty-use = Use these lines

## Page: run and verdict

# $now, $end
page-running = Running: { $now } of { $end }
page-stale = The script has errors, so this is an earlier run.
page-verdict = Verdict
page-whole-run = In the whole run
page-crash-leader = Crash the leader
page-opening-question = What if a Kafka broker fails?
page-opening-scene = The leader takes the writes, and its followers copy them.
page-copies-slowed = Copies are slowed, so that you can see them.
page-copy-takes = Here a copy takes { $time }. In a data centre it takes about a millisecond.
page-or-try = Or try this
page-try-with = Try it with { $setting }
page-try-fix = Try the fix
page-prevented = With { $setting }, no acknowledged record was lost.
page-still-stopped = Writes still stopped for { $time }.
page-ordinary-price = On an ordinary network, the change costs about { $time } per write.
page-ordinary-latency = on an ordinary network
page-wait-exaggerated = Copies are slowed here, so the wait is exaggerated.
page-revert-to = Back to { $setting }
page-revert = Change back
page-keep-setting = Keep { $setting }
page-keep-change = Keep the change
page-what-changed = What changed
page-every-step = Evidence
page-related-examples = Related examples
page-why-ask = Why?
page-why-late = Why were records late?
# $now, $end
page-stopped = Stopped at { $now } of { $end }. The results end there.
page-run-again = Run to the end
# $now, $events
page-cut-short = Stopped at { $now }: the run reached its limit of { $events } events. Shorten the run or lower the producers' rates.
# $now, $size
page-too-large = Stopped at { $now }: the run and its verdict would need over { $size } MB of memory. Shorten the run, lower the producers' rates or use fewer partitions.
page-acknowledged = acknowledged
page-lost = lost
page-at-risk = at risk
page-run-on = Run on
page-repair-and-run-on = Repair and run on
page-repair-can-lose = Repairing everything at once can lose the records that are at risk.
page-refused = refused
page-in-doubt = timed out
page-duplicated = duplicated
page-pending = pending
page-in-doubt-help = The producer gave up after a timeout. The record may still be in the log.
page-expect-held = holds
page-expect-not-held = fails
page-promises = Kafka's guarantees
page-promises-kept =
    { $count ->
        [one] { $count } guarantee held
       *[other] { $count } guarantees held
    }
page-promises-broken =
    { $count ->
        [one] { $count } guarantee violated
       *[other] { $count } guarantees violated
    }
page-promise-kept = held
page-promise-broken = violated
page-promise-not-given = not guaranteed here
# $held, $all
page-expect-summary =
    { $all ->
        [one] { $held } of { $all } expectation holds
       *[other] { $held } of { $all } expectations hold
    }
# $failed, $all
page-expect-failed =
    { $all ->
        [one] { $failed } of { $all } expectation failed
       *[other] { $failed } of { $all } expectations failed
    }
page-details = Details
# $producer, $values, $count
page-lost-values =
    { $count ->
        [one] Lost record of { $producer }: number { $values }
       *[other] Lost records of { $producer }: numbers { $values }
    }
# $producer, $values, $count
page-at-risk-values =
    { $count ->
        [one] Record of { $producer } at risk: number { $values }
       *[other] Records of { $producer } at risk: numbers { $values }
    }

## Page: settings

page-settings = Settings
page-settings-broken = The script has errors. Fix them to use the controls.
page-settings-done = Done
page-settings-find = Find a setting
page-settings-further = { $count } more
page-settings-fewer = Fewer
page-settings-of-topic = Replicas and partitions
page-settings-of-cluster = Brokers, zones, controllers, links
page-settings-cluster = Cluster
page-settings-default = { $value }, default
page-settings-other = Other…
page-value-now = now
page-value-java = Java's default
page-value-reference = Reference: { $word }
page-value-meaning = : { $meaning }
page-value-drag = You can also drag the value in the script.
page-value-keys = choices for the value at the cursor
page-value-acks = who must have a record before it counts as written?
page-value-acks-all = every in-sync replica
page-value-acks-leader = the leader
page-value-acks-none = nobody
page-value-at = when this happens
page-value-for = how long this lasts
page-value-until = when this ends
page-value-every = the time from one start to the next
page-value-broker = which broker this happens to
page-value-from = when this client starts
page-value-slow = how many times slower the broker works
page-value-produce = how many records are sent
page-value-brokers = how many brokers the cluster has
page-fold-comments =
    { $count ->
        [one] { $count } comment
       *[other] { $count } comments
    }
page-fold-expectations =
    { $count ->
        [one] { $count } expectation
       *[other] { $count } expectations
    }
page-fold-brokers =
    { $count ->
        [one] { $count } broker
       *[other] { $count } brokers
    }
page-set-brokers = Brokers
page-set-racks = Racks (zones)
page-set-controllers = Controllers
page-set-consumers = Consumers
page-set-length = Run for
page-set-link = Slow link
page-set-link-remove = Remove the delay
page-set-replication = Replicas
page-set-partitions = Partitions
page-set-default = default
page-set-less = { $setting }: one less
page-set-more = { $setting }: one more
page-set-later = line { $line } changes it later
# $least, $most
page-set-count = Enter a whole number from { $least } to { $most }.
page-set-replicas = Enter a whole number from 1 to { $most }: each replica needs its own broker.
page-set-rate = Enter a number of records, such as 50 or 0.5, up to 100000.
page-set-seconds = Enter a number of seconds, such as 5 or 0.5.
page-set-millis = Enter a number of milliseconds, such as 200, or 0 for the usual delay.
page-set-differs = The brokers have different values. Change them in the script.
page-set-missing = Kafka { $version } doesn't have this setting.
# $line, $error
page-set-error = Not changed. Line { $line } would no longer work: { $error }. Change that line first, or choose something else.
page-set-jump = Show line { $line }
page-line-changed = Changed in the script: { $line }
page-line-removed = Removed from the script: { $line }

## Page: cluster

page-release = Kafka version
page-cluster-at = Logs at { $time }
page-partition = Partition
page-all-partitions = All partitions
page-find-partition = Find a partition
# $first, $last, $all
page-partitions-shown = { $first } to { $last } of { $all }
page-partitions-before = Previous partitions
page-partitions-after = Next partitions
page-partitions-none = No partition matches.
# $name, $first, $last
page-partition-unknown = There is no partition “{ $name }”. Try { $first } to { $last }.
page-broker = broker { $id }
page-controller = controller
page-high-watermark = high watermark
page-log-end = log end
page-role-none = no replica
page-state-stale-leader = still acts as leader, epoch { $epoch }
page-epoch = epoch { $epoch }
page-slow-writes = slow disk: { $length } a write
page-slow-requests = slow: { $length } a request
page-zoom-whole = Whole log
page-zoom-tail = Tail
page-zoom-label = Part of the log shown
page-no-leader = no leader
page-leader = leader
page-epochs = leader · partition epoch
page-isr = ISR
page-isr-long = in sync (ISR)
page-elr-long = eligible to lead (ELR)
page-last-known-leader = last known leader
page-replicas = replicas
page-controller-card = Controller
page-voter-active = active
page-voter-follows = follower
page-voter-wants-election = candidate
page-clients-card = Producers and consumers
page-until = up to { $time }
page-network-card = Requests in flight
page-network-quiet = none at this time
page-network-held = held by a cut link
page-network-more = { $count } more
page-leaders-per-broker =
    { $count ->
        [one] { $count } leader
       *[other] { $count } leaders
    }
page-producer-name = producer
page-produced = produced
page-recovering = recovering from an unclean election

## Page: faults

page-do-crash = Crash { $node }
page-do-power-loss = Cut the power of { $node }
page-do-power-loss-help = unflushed records may be lost
page-do-stop = Stop { $node }
page-do-stop-help = controlled shutdown
page-do-start = Start { $node }
page-do-start-help = keeps its existing data
page-do-pause = Pause { $node }
page-do-pause-help = like a long garbage collection
page-do-resume = Resume { $node }
page-do-cut = Cut the link { $link }
page-do-slow = Slow down the link { $link }
page-do-slow-disk = Slow down the disk of { $node }
page-do-heal-disk = Heal the disk of { $node }
page-do-slow-broker = Slow down { $node }
page-do-heal-broker = Heal { $node }
page-do-heal = Heal the link { $link }
page-do-heal-all = Heal every link
page-do-roll = Restart { $nodes } one after another
page-do-restart = Restart { $node }
page-all-brokers = all brokers
page-do-wipe = Wipe the disk of { $node }
page-do-wipe-help = it starts again without data
# $node, $dir
page-do-fail-dir = Fail log directory { $dir } of { $node }
page-do-fill = Fill the disk of { $node }
page-do-fill-help = no room to write, but its data stays
page-do-free = Make room on the disk of { $node }
page-do-free-help = it is used from the next start on
# $node, $dir
page-do-replace-dir = Replace log directory { $dir } of { $node }
page-brokers = brokers { $ids }
# $fault, $length
page-fault-for = { $fault } for { $length }
# $fault, $length
page-fault-every = { $fault }, every { $length }
page-menu-back = Back
page-menu-at = At { $time }
page-menu-at-end = At the end
page-menu-whole-run = For the whole run
page-menu-of-broker = A fault of a broker
page-menu-of-link = A fault of a link
page-menu-of-controller = A fault of the controller
page-menu-of-zookeeper = A fault of ZooKeeper
page-menu-of-client = A fault of a client
page-menu-of-zone = A fault of a zone
page-menu-admin = An admin command
page-menu-roll = A rolling restart
page-menu-note = A note for readers…
page-menu-more-time = More time
page-menu-more-time-hint = keep going
page-menu-of-topic = For topic
page-menu-producer = Producer
page-menu-consumer = Consumer
page-menu-consumer-hint = alone or in a group
page-menu-alone = Alone
page-menu-new-group = In a new group
page-menu-in-group = In group { $name }
page-menu-topic = Topic
page-menu-partition = Partition
page-menu-replica = Replica
page-menu-zone = Zone
page-menu-zone-hint = rack
page-menu-two-more = two, for an odd number
page-menu-needs-broker = add a broker first
page-menu-elect = Elect leaders
page-menu-preferred = Elect the preferred leaders
page-menu-unclean = Force an unclean election
page-menu-unclean-hint = can lose records
page-menu-set = Set { $key }
page-menu-unset = Back to the default
page-menu-create-topic = Create a topic
page-menu-grow-topic = Add a partition to { $topic }
page-menu-delete-topic = Delete topic { $topic }
page-menu-crash = Crash
page-menu-stop = Stop
page-menu-start = Start
page-menu-power = Cut the power
page-menu-pause = Pause
page-menu-resume = Resume
page-menu-slow-down = Slow down
page-menu-make-static = Make static
page-menu-make-dynamic = Make dynamic
page-menu-stop-static = it closes, and keeps its partitions for one session
page-menu-usual-speed = Back to its usual speed
page-menu-link = Cut or slow a link
page-menu-disk = Slow, fill or wipe the disk
page-menu-until-out = Until it leaves the ISR
page-menu-until-other-out = Until { $broker } leaves the ISR
page-menu-for = For { $length }
page-menu-lasting = For the rest of the run
page-menu-per-request = { $time } per request
page-menu-per-write = { $time } per write
page-menu-each-way = { $time } each way
page-menu-from = From
page-menu-to = To
page-menu-leader = { $broker }, the leader
page-menu-link-is = The link is
page-menu-is-cut = cut
page-menu-is-slow = slow
page-menu-heal = Heal it now
page-menu-wipe = Wipe
page-menu-wipe-hint = it crashes, and restarts without data
page-menu-fill = Fill
page-menu-free = Make room
page-menu-fail-dir = Fail log directory { $dir }
page-menu-replace-dir = Replace log directory { $dir }
page-menu-delete-file = Delete the clean-shutdown file
page-menu-truncate = Truncate its log to offset { $offset }
page-menu-its-replica = Move or remove its replica
page-menu-new-replica = Move or add a replica here
page-menu-move = Move it
page-menu-throttled = Move it, throttled to { $rate }/s
page-menu-cancel-move = Cancel the move
page-menu-settings = Settings…
page-menu-remove = Remove
page-menu-remove-hint = from the whole run
page-menu-remove-zone-hint = its brokers stay
page-menu-remove-group = Remove the whole group
page-menu-member = Member
page-menu-join = A new member joins now
page-menu-restart-hint = then it starts again
page-menu-outlasts = longer than its session
page-menu-commit-offsets = Commit its offsets now
page-menu-rate = Change its rate now
page-menu-rate-off = Stop sending
page-menu-begin = Begin a transaction
page-menu-commit = Commit the transaction
page-menu-abort = Abort the transaction
page-menu-time = At
page-menu-length = For
page-menu-rest = the rest of the run
page-menu-repeat = Repeat
page-menu-once = never
page-menu-every = every { $length }
page-menu-per-second = Records per second
page-menu-speed-up = Speed up again
page-menu-end = End it now
page-menu-all-lengths = Try all lengths
page-menu-instead = Another fault instead
page-try-follower = Let a follower fall out of sync
page-try-refusal = Stop brokers until writes are refused
page-try-roll = Restart all brokers, one by one
page-try-consumer = Add a consumer, and crash it
# $error, $number, $line
page-guard-line = Not changed: { $error }. First change or remove line { $number }: { $line }
page-guard-value = Not changed: { $error }. Choose something else.
# $lines, $count
page-guard-remove =
    { $count ->
        [one] Remove line { $lines } and go on
       *[other] Remove lines { $lines } and go on
    }
page-no-effect = That changed no leader or ISR: { $reason }.
page-no-effect-down = { $broker } was already down
page-no-effect-no-replica = { $broker } has no replica
page-no-effect-out = { $broker } had already left the ISR
page-no-effect-no-controller = no controller could make a change
page-no-effect-controller = brokers replicate without the controller, as long as nothing else fails
page-no-effect-heartbeats = { $broker } still sent heartbeats, and a slow leader isn't replaced
page-no-effect-followers = followers fetch from the leader, and not from each other
page-no-effect-no-leader = a client's link affects neither, and { $broker } isn't a leader
# $broker, $time, $key
page-no-effect-session = { $broker } sent a heartbeat before its session of { $time } expired ({ $key })
page-no-effect-idle = nothing was written, so no follower fell behind
# $length, $lag
page-no-effect-short = the fault lasted { $length }, and a follower may lag for { $lag } (replica.lag.time.max.ms)
# $broker, $lag
page-no-effect-mild = the leader never found { $broker } more than { $lag } behind (replica.lag.time.max.ms)
page-no-effect-led = an unclean election is only for partitions without a leader
page-no-effect-preferred = every partition already has its preferred leader
page-no-effect-preferred-out = the preferred leader isn't in the ISR
page-menu-followers-only = followers only
page-menu-committing = wait until its commit ends
page-menu-per-record = { $time } per record
page-fault-broker = Broker
page-fault-controller = Controller
page-faults = Faults
page-faults-keys = Left and right move a fault, up and down go to the next one, Enter opens its menu, Delete removes it.
page-faults-none = Choose a time here to add a fault
# $count, $time
page-faults-together = { $count } faults from { $time } on
page-faults-later =
    { $count ->
        [one] { $count } later fault
       *[other] { $count } later faults
    }
page-fault-when = at { $time }
# $fault, $time
page-fault-at = { $fault } at { $time }
page-fault-end = { $fault }: end
page-fault-jump = Show in the script

## Page: transport

page-transport = Playback
page-play = Play
page-pause = Pause
page-previous-event = Previous event
page-next-event = Next event
page-speed = Speed
page-speed-menu = Speed and zoom
page-speed-slow = Slow
page-flow = The cluster
# $name, $time
page-node-at = { $name } at { $time }
page-do-stop-member-help = it closes, and leaves its group
page-fault-client = Client
page-field-off = off, because of { $setting }
page-field-automatic = automatic
page-field-none = none
page-field-unlimited = no limit
page-field-topic = topic { $name }
page-field-link = link, for the whole run
page-group-name = Group
page-group-skipped = skipped
page-group-repeated = repeated
page-group-stalled = stalled
page-reference = Reference
page-reference-search = Search the language
page-reference-statements = A line begins with
page-reference-after = After `{ $words }`
page-reference-empty = Nothing has these words. Try fewer.
page-resize-script = Width of the script
page-resize-cluster = Height of the cluster
page-time-slider = Time
# $time, $end
page-time-of = { $time } of { $end }

## Page: charts

page-charts = Charts
page-zoom-in = Zoom in
page-zoom-out = Zoom out
page-zoom-run = Whole run
page-replica-state = state
page-leader-epochs = offsets by leader epoch
page-own-high-watermark = its high watermark
# $key, $owner
page-setting-of = { $key } of { $owner }
page-zoom-failures = Zoom to the failures
page-zoom-run-help = double click
page-zoom-in-help = Ctrl + wheel, or pinch
page-charts-keys = Charts: ← and → move through time, ↑ and ↓ choose a replica, + and - zoom
page-charts-table = The charts as a table
page-charts-table-of = What changed in { $partition }, and its state from then on
page-charts-when = time
page-charts-what = what changed
page-charts-more = { $count } more rows are not shown. The list of events has them all.
# $time, $leader, $isr, $high-watermark
page-state-said = { $time }: { $leader }, ISR { $isr }, high watermark { $high-watermark }.
# $broker, $state
page-state-said-of = { $broker }: { $state }.

## Page: events list

page-events = Events
# $shown, $all
page-events-count = { $shown } of { $all } shown
page-filter = Show
page-filter-key = Key events
page-filter-faults = Faults and actions
page-filter-isr = ISR and leaders
page-filter-logs = Logs
page-filter-clients = Producers and consumers
page-filter-all = Everything
page-search-events = Find in events
page-events-none = No event matches.
page-events-earlier = { $count } earlier
page-events-later = { $count } later
page-zookeeper-sessions = Sessions
# $length, $timeout
page-zookeeper-silent = no heartbeat for { $length }, limit { $timeout }
# $node, $epoch
page-zookeeper-stale = { $node } still acts as controller, epoch { $epoch }
page-zookeeper-disconnected = no connection
page-messages = Requests and responses around this time
page-messages-window = Window
page-messages-routine = Show heartbeats and idle fetches
page-messages-many = { $count } messages are too many to draw. Choose a shorter window.
page-metrics-none = No Kafka metric changed in this run.
# $value, $time
page-metrics-at = { $value } at { $time }
page-advice = What would have helped
page-advice-ask = What would have helped?
page-advice-more = All fixes
page-advice-trying =
    { $count ->
        [one] { $count } run so far
       *[other] { $count } runs so far
    }
page-advice-done =
    { $count ->
        [one] { $count } run with the same failures
       *[other] { $count } runs with the same failures
    }
page-advice-useless =
    { $count ->
        [one] { $count } change has no effect
       *[other] { $count } changes have no effect
    }
page-advice-try = Try it
page-advice-try-help = Makes this change in the script and runs it
page-groups-account = Consumer groups
page-losses = Can this lose data?
page-losses-intro = Choose how many failures there can be. The search tries them at different times and on different brokers. It can also add a burst of records.
page-losses-crash = Crashes
page-losses-power-loss = Power losses
page-losses-restart = Restarts
page-losses-pause = Pauses
page-losses-cut = Cut links
page-losses-slow = Slow links
page-losses-rack = Rack failures
page-losses-alone = Leave out the script's own failures
page-losses-search = Search
# $tried, $all
page-losses-tried = { $tried } of { $all } schedules tried
# $tried
page-losses-stopped = Stopped after { $tried } schedules. Nothing was found in them.
page-losses-when = If this happens:
page-losses-open = Open as a script
page-losses-prevent = Find settings that prevent it
page-losses-opened = This is the script that was found. Undo returns to the one before.
page-decided = When did it become unavoidable?
page-decided-help = How often other failures end the same way
page-decided-open = A leader is down at the end of the run, so it isn't known yet what is lost.
page-why = Why
page-why-nothing = Nothing has gone wrong in this partition.
page-why-before = What happened before
page-why-after = What happened next
page-why-story = How it happened
page-because = because

## Page: records

page-tab-records = Records
page-records = What happened to the records
page-records-none = No producer has sent a record in this run.
page-fate-filter = Records to show
page-fate-notable = with a problem
page-fate-notable-help = Records with any of the problems below
page-fate-lost-help = Acknowledged; no replica that can lead without a further failure has it
page-fate-at-risk-help = Acknowledged, and kept or lost depending on what happens next
page-fate-read-and-gone = read, then lost
page-fate-read-and-gone-help = Read by a consumer, but missing from the leader's log at the end
page-fate-late = acknowledged late
page-fate-late-help = Acknowledged more than 1 s after it was sent
page-fate-refused-help = The producer got an error response
page-fate-present = failed, but in the log
page-fate-present-help = Refused or timed out, but written to the log
page-fate-duplicated-help = In the leader's log more than once
page-fate-reordered = out of order
page-fate-reordered-help = In the log after records that were sent later
page-fate-misdecided = with a wrong marker or none
page-fate-misdecided-help = Their transaction hangs, or the log has another outcome than the producer saw
page-fate-aborted = aborted
page-fate-aborted-help = Their transaction was aborted. They are not lost: nobody was promised them
page-fate-in-committed = their transaction was committed
page-fate-in-aborted = their transaction was aborted
page-fate-in-open = their transaction is still open
page-fate-in-hanging = no marker will end their transaction
page-fate-in-hidden = committed, but hidden by an abort marker
page-fate-in-exposed = not committed, but visible by a commit marker
page-fate-pending-help = No response by the end of the run
page-fate-any = in total
page-fate-any-help = Every record of every producer
page-fate-notable-none = No problems: every record with a response was acknowledged within 1 s, and is in the log once and in order.
page-fate-none = There are no such records.
page-fate-count =
    { $count ->
        [one] { $count } record
       *[other] { $count } records
    }
page-fate-more = { $count } more
# $count, $partitions
page-fate-group = and { $count } more with this fate, in { $partitions } partitions
page-fate-offsets = offset { $offsets }
page-fate-sent = sent { $when }
page-fate-acknowledged = acknowledged { $when }
# $when, $wait
page-fate-acknowledged-late = acknowledged { $when }, up to { $wait } after sending
page-fate-unanswered = no response by the end
# $consumer, $when
page-fate-read = read by { $consumer } { $when }
page-fate-in-log = in the log at the end
page-fate-possible = may still be written: an eligible replica has it, or the request is on its way
page-fate-kept = not in the leader's log yet: an eligible replica has it, or the request is on its way
page-fate-at-risk = at risk when the run ends
page-fate-never-appended = never written to a log
page-fate-expired = deleted by retention, or with the topic
page-fate-gone = no longer in the leader's log
page-fate-separator = ;{ " " }
page-availability = Availability of partitions
page-availability-led = with a leader
page-availability-progress = ready for acks=all
page-availability-progress-help = A leader is running, at least min.insync.replicas are in sync, and no record waits for more than 1 s
page-availability-writes = producers got through
page-availability-writes-help = No producer went without a successful write for more than 1 s
page-availability-without = interrupted for { $length }:
page-availability-full =
    { $count ->
        [one] { $count } partition always had a leader and enough in-sync replicas, and no producer had an outage there.
       *[other] { $count } partitions always had a leader and enough in-sync replicas, and no producer had an outage there.
    }
page-availability-always = always
# $name, $count
page-availability-group = { $name } and { $count } like it
page-latency = Latency, from send to acknowledgement
page-latency-half = p50
page-latency-of = p{ $percent }
page-latency-all = max
page-fate-show = List these records
page-key-records = what happened to the records

## Page: comparison

page-tab-compare = Kafka against Raft

## Two runs side by side

diff-before = Before
diff-after = After
diff-title = Before and after
diff-script = script
diff-latency = median latency
diff-delay = longest delay to consumers
# $amount, $what
diff-amount = { $amount } { $what }
diff-same-script = Both scripts say the same.
diff-more-lines = { $count } more
diff-safe =
    { $count ->
        [one] The same record is safe.
       *[other] The same { $count } records are safe.
    }
# $count, $time
diff-written =
    { $count ->
        [one] The same record is safe: it was written later, at { $time }.
       *[other] The same { $count } records are safe: they were written later, from { $time } on.
    }
# $count, $fates
diff-fates =
    { $count ->
        [one] The same record is now: { $fates }.
       *[other] Of the same { $count } records: { $fates }.
    }
diff-kept = safe
diff-open = undecided
diff-gone = The worst harm is gone ({ $harm }).
diff-less = The worst harm is smaller ({ $harm }).
diff-stays = The worst harm stays ({ $harm }).
diff-worse = The change makes it worse ({ $harm }).
diff-other-clients = A client of the earlier run is missing or idle, so less harm proves nothing ({ $harm }).
diff-parts-waiting = From { $time } on, the records that one run lost were waiting in the other.
# $time, $harm
diff-parts-harm = The first harm that differs, at { $time }: { $harm }.
# $partition, $time
diff-parts-partition = The leader or the ISR of { $partition } first differs at { $time }.
diff-parts-script = The scripts first do something different at { $time }.
diff-apart = The runs differ from the start.
diff-pin = Pin this run
diff-pin-help = to see what a change does
diff-pinned = This run is pinned. Change the script to see before and after.
diff-unpin = Stop comparing

## Tables: all values of a setting, and designs against failures

sweep-title = Try all values
sweep-columns = Vary
sweep-rows = and
sweep-nothing = nothing else
sweep-values = Values of { $name }
sweep-length = length of "{ $fault }"
sweep-start = Run them
sweep-running = Running
# $done, $all
sweep-progress = { $done } of { $all } cells
sweep-open = Click a result to open its run.
sweep-fine = no harm
sweep-lucky = no loss this time
sweep-other = see the verdict
sweep-invalid = can't run
sweep-too-long = The run is too long to finish.
sweep-unknown = `{ $name }` is no setting of this script's producers, consumers, topics or brokers; name one such as `acks`, or `for`, `seed` or `kafka`
sweep-no-values = write the values of `{ $name }`, such as `1,2,5` or `1s..20s:2s`
sweep-bad-value = `{ $value }` is no value and no range; write a range as `1..5` or `1s..20s:2s`
sweep-no-fault = the script has no fault that can have a length; add one first
sweep-which-fault = name the fault by its line: { $names }
sweep-twice = choose one thing to vary, or two different ones
# $count, $most
sweep-too-many = that would be { $count } runs, and the limit is { $most }; choose fewer values
sweep-errors = the script has errors; correct them first
# $count, $most
sweep-too-many-cells = that would be { $count } cells of several runs each, and the limit is { $most }; choose fewer designs, failures or values
sweep-too-many-designs = a table has at most { $most } designs
# $name, $names
sweep-unknown-failure = `{ $name }` is none of the failures: { $names }
sweep-only-actions = a failure has only actions, such as `at 0s crash leader for 60s`, and `{ $line }` is none
sweep-no-actions = the failure has no action yet
sweep-against = Test against failures
sweep-back = Back to the table
sweep-failure = failure
sweep-design = design
sweep-add-design = + Design
sweep-add-failure = + Failure
sweep-copy-of = Copy of { $design }
sweep-paste = Paste a setup or a script
sweep-three-zones = Three zones
sweep-two-sites = Two sites
sweep-two-replicas = Two replicas
sweep-edit = edit
sweep-edit-of = Edit { $name }
sweep-remove = Remove
sweep-done = Done
sweep-design-help = A design is a script, and its first comment is its name. You can also paste a setup, such as a compose file. To set a limit, write `expect records lost = 0` or `expect write outage < 15s`.
sweep-failure-help = Write actions, with times from the failure's start. Roles fit every design: `leader`, `follower`, `replicas`, `rack of leader`, `rack without leader`, `controller`.
sweep-no-setup = This text is neither a script nor a setup that Highwater can read.
sweep-export = Copy table
sweep-as-markdown = Copy as Markdown
sweep-as-embed = Copy embed code
sweep-save-as = Save as { $format }
sweep-copied = Copied.
sweep-link-copied = Link copied. It opens this table.
sweep-not-loaded = The table couldn't be loaded. Check your connection, and try again.
sweep-crashed = The run needed too much memory, or Highwater has a bug.
sweep-go-on = Run the rest
sweep-watch = Watch this run
sweep-open-table = Open this table in Highwater
sweep-choose = Click a cell for its reason.
sweep-not-run = not run
# $what, $time
sweep-lasting = { $what } for { $time }
sweep-in-all = { $harm } in all
# $harm, $longest
sweep-at-a-time = { $harm } in all, at most { $longest } at a time
sweep-a-write = { $time } a write (median)
sweep-slow = slow: { $time } a write (p99)
sweep-goes-on = writes go on
sweep-single-copy = a single copy for { $time }
sweep-clients-down = clients are down too
sweep-not-over = not over when the run ends
sweep-limit-fails = fails: { $limit }
sweep-limits-hold = { $designs } kept your limits in every run.
# $designs, $limits
sweep-limits-of = Limits of { $designs }: { $limits }.
sweep-other-runs = other runs: { $harms }
sweep-untried = some places weren't tried
sweep-not-applicable = doesn't apply
sweep-no-zones = no zones
sweep-one-zone = only one zone
sweep-no-follower = no follower
sweep-one-broker = only one broker
sweep-no-controllers = no controllers are listed
sweep-no-own-faults = no faults of its own
sweep-no-topic = no topic to write to
sweep-worst-of = The worst of { $runs } runs.
sweep-method = Each cell is the worst of { $tries } instants and seeds, for each broker or zone that differs. Failures last 60 s unless they say otherwise.
sweep-runs = { $runs } runs were tried. Other failures or instants can do more harm.
sweep-loss-within-limits = Some cells lost records within your limits. Real Kafka can lose more than any of these runs.
sweep-no-consumer = { $designs }: no consumer, so reads weren't tested.
sweep-steady = { $designs }: producers write without a break here, at 10 records a second if they have no rate.
sweep-zoneless-controllers = { $designs }: some controllers are in no zone, so they keep power when a zone loses it.
# $designs, $settings
sweep-not-simulated = { $designs }: { $settings } can change the results, but isn't simulated.
# $designs, $all
sweep-lost-nothing =
    { $all ->
        [one] { $designs } lost nothing in { $all } failure.
       *[other] { $designs } lost nothing in { $all } failures.
    }
# $designs, $count, $all
sweep-lost-in = { $designs } lost acknowledged records in { $count } of { $all } failures
# $designs, $failure
sweep-lost-in-one = { $designs } lost acknowledged records in one failure: "{ $failure }".
# $designs, $count, $all
sweep-lost-in-more = { $designs } in { $count } of { $all }
sweep-unclear = Can't tell whether { $designs } can lose records: see the cells.
# $others, $last
sweep-and = { $others } and { $last }
sweep-between = ;{ " " }
# $count, $all
sweep-limits-fail = Your limits fail in { $count } of { $all } cells.
# $design, $differences
sweep-as-first = as { $design }, but { $differences }
sweep-same = the same as { $design }
sweep-other-lines = other lines differ
sweep-and-other-lines = { $differences }, and other changes
sweep-without = no { $setting }
sweep-replicas =
    { $count ->
        [one] { $count } replica
       *[other] { $count } replicas
    }
sweep-zones =
    { $count ->
        [one] { $count } zone
       *[other] { $count } zones
    }
sweep-controllers =
    { $count ->
        [one] { $count } controller
       *[other] { $count } controllers
    }
sweep-minimum = minimum { $count }
sweep-unclean = unclean elections
sweep-clean = no unclean elections
sweep-apart = links up to { $time }
failure-none = No failure
failure-leader-crash = The leader crashes
failure-leader-hang = The leader hangs for 20 s
failure-leader-power = The leader loses power
failure-leader-disk = The leader loses its disk
failure-other-crash = Another broker crashes
failure-follower-slow = A follower is slow
failure-zone-power = The leader's zone loses power
failure-other-zone-power = Another zone loses power
failure-zone-cut = The leader's zone is cut off, with the clients
failure-roll = A rolling restart, with one broker down
failure-follower-then-leader = A follower crashes, then the leader
failure-followers-then-disk = The followers stop, then the leader loses its disk
failure-outdated-returns = All brokers crash, and an outdated one returns first
failure-controller-and-leader = The active controller crashes with the leader
failure-replicas-power = All replicas lose power
failure-own = The script's own faults
safety-title = Settings to take to work
safety-not-loaded = The failures couldn't be tried. Check your connection, then open this again.
safety-testing = Trying other failures…
safety-next-failure = Try the next failure
safety-still-loses = Another failure still loses records: “{ $failure }”.
# $setting, $failure
safety-would-lose = The script leaves one more setting to its default. With `{ $setting }`, this failure would lose records: “{ $failure }”.
safety-untested = No failure could be run against this script.
safety-tested = Your script was run with the topic's settings and `acks` as above, against { $count } failures. Other failures or instants can do more harm.
safety-tested-other = Your script can't take these settings, so a cluster of three brokers was run against { $count } failures. Other failures or instants can do more harm.
safety-topic = Topic
safety-producer = Producer
safety-consumer = Consumer
safety-why-replicas = Keeps several copies of each record. Put their brokers in different zones, so that they don't lose power together.
safety-why-minimum = Refuses writes while too few replicas are in sync, so no acknowledged record has a single copy.
safety-why-unclean = Waits for a replica that was in sync, instead of electing an outdated one. That doesn't help if the replica has lost its data.
safety-why-acks = The leader acknowledges a record only when all in-sync replicas have it. Your code must still handle a failed send.
safety-why-idempotence = A retry doesn't write a record twice.
safety-why-commit = Commit in your code, after processing. A crash then repeats records, and skips none.
safety-why-reset = Without a valid committed offset, the group reads from the start, and not from the end.
# $setting, $failure, $verdict
safety-without = With `{ $setting }`, in “{ $failure }”: { $verdict }
safety-risks = What can still go wrong
# $failure, $verdict
safety-risk = { $failure }: { $verdict }
safety-watch = Watch
page-compare = Compare with Raft and primary/backup
page-compare-intro = Runs this script again with other Kafka settings, with Raft, and with a primary and backups. Brokers, links, failures, producers and seed stay the same.
page-compare-ask = Compare { $partition }
# $number, $all, $scheme
page-compare-running = { $number } of { $all }: { $scheme }
page-compare-stop = Stop
# $known, $all
page-compare-stopped = Stopped: { $known } of { $all } schemes have run.
page-compare-again = Run again
page-compare-stale = The script has changed. These results are for the previous version.
page-compare-none = Nothing to compare: { $partition } is never created in this run.
page-compare-mistakes = Fix the errors in the script to compare.
# $partition, $brokers, $records, $length, $seed
page-compare-subject = { $partition }, copies on brokers { $brokers }: { $records } records in { $length }, seed { $seed }
page-compare-scheme = scheme
page-compare-as-written = your script
page-compare-stalled = no acks, in total
page-compare-stalled-help = Time in which records waited and none was acknowledged for 1 s or more. Below: the rest of the run in percent
page-compare-available = { $part } available
page-compare-half-help = Half of the acknowledged records took at most this long, from sending to the response
page-compare-tail-help = 99% of the acknowledged records took at most this long
page-compare-messages = messages
page-compare-messages-help = Requests and responses per acknowledged record, without consumers and administrators
page-compare-copies = copies for one crash
page-compare-copies-help = Replicas needed so that acknowledged records survive one crash. Below: how many certainly have a record when it is acknowledged
page-compare-at-least = ≥ { $number } when acked
page-compare-no-number = never enough
page-compare-assumed = Assumptions
page-compare-assumed-kafka = Kafka runs in Highwater's simulator, with the settings of its row.
page-compare-assumed-quorum = Raft follows its paper: terms, votes, and commits by majority. It flushes before it responds, and disks take no time.
page-compare-assumed-backup = A monitor that every node trusts promotes the first running replica in assignment order. Synchronous replication waits for every current member, asynchronous for none.
page-compare-assumed-detection = All schemes detect a failure after broker.session.timeout.ms. One partition is compared.
page-compare-docs = Read more, with examples
page-key-compare = compare with Raft and primary/backup

## Page: help dialog

page-help-title = How to use this page
page-help-script = Everything you change is written into the script, and each change runs it again from the start with the same seed.
page-help-stage = Add a fault with "+ Add". In the charts, drag a fault's name to move it, or click it to change it.
page-help-time = Drag across the charts to move through time. To zoom, pinch, or turn the wheel with Ctrl. A double click shows the whole run.
page-help-keys = Keys
page-shortcuts = Single keys are shortcuts
page-key-play = play or pause
page-key-step = previous or next event
page-key-second = one second back or forward
page-key-ends = to the start, to the end
page-key-marks = on the slider: to the next mark, to the previous one
page-key-speed = slower, faster
page-key-window = zoom in, zoom out, whole run
page-key-edit = edit the script; Esc twice leaves it
page-key-undo = undo the last change to the script
page-key-zoom = whole log or its tail
page-key-help = this help
page-key-present = present the run on a projector
page-key-share = share, or write a note at this moment
page-present = Present

## Page: legend

page-legend-title = What do the marks mean?
page-legend-others = Marks in the logs, the requests and the comparison
page-legend-logs = Logs of the brokers
page-step = Step
page-step-help = Next message (.)
page-step-back = Previous message (,)
page-key-message = previous or next message
page-keep-going = Keep going
page-speed-faults = Slow at faults
page-speed-follow = Follow a record
page-finding-fix = Looking for a fix…
page-remove = Remove { $name }
page-remove-topic = Remove topic { $topic }
page-add-replica = Add a replica of { $partition } here
page-from-start = from the start of the run
# $partition, $from, $to
page-move-replica = Move { $partition } from broker { $from } to broker { $to }
page-throttle-move = Throttle the move to { $rate }/s
page-unthrottle = Remove the throttle
page-remove-replica = Remove this replica of { $partition }
page-life-title = Life of { $record }
# $broker, $when, $offset
page-life-appended = appended by { $broker } { $when }, offset { $offset }
# $broker, $when
page-life-copied = copied by { $broker } { $when }
page-life-committed = committed { $when }
page-life-other = this copy was dropped; the lines above are about another one
page-previous-record = Previous record in this log
page-next-record = Next record in this log
page-broker-menu = Faults and settings of { $broker }
page-other-formats = Other formats
page-format-picture = Save a picture
page-format-slide = Save a slide (16:9)
page-format-animation = Save an animation
page-format-page = Save a web page that works offline
page-format-docs = Copy for documents
page-pictures-carry = A saved PNG or SVG carries your script, with passwords masked.
page-note-written = The script has your note at { $time }. Each instant can have one.
page-note-removed = The note at { $time } is removed.
page-simulator = a Kafka simulator
page-change-it = Change it
page-zoom-loss = Zoom to the lost records
page-help-picture = Click a broker, a link or a client in the picture to break or change it, and a cell to read its record's life. "Send 1" and "Step" follow a record message by message.
page-list-lost = List the lost records
page-last-record = Life of its last record
page-redo = Redo

## Explanations: names

why-broker = broker { $id }
why-brokers = brokers { $ids }
why-controller = the controller
why-controller-alone = controller
why-one-controller = controller { $id }
why-rack = rack { $name }
why-racks = racks { $names }
# $fault, $racks
why-with-rack = { $fault } with the rest of { $racks }
why-the-leader = the leader
why-leader-of = the leader of { $partition }
why-follower-of = a follower of { $partition }
why-coordinator-of = the coordinator of group { $group }
why-administrator = the administrator
why-administrator-alone = administrator
why-producer = producer { $name }
why-consumer = consumer { $name }
why-program = program { $name }
why-everyone = every other node
# $one, $other
why-link-between = between { $one } and { $other }
# $one, $other
why-link-from-to = from { $one } to { $other }
why-nobody = nobody
# $first, $last
why-and = { $first } and { $last }
# $first, $last
why-clause-and = { $first } and { $last }
why-clause-list = ,{ " " }
# $first, $last
why-or = { $first } or { $last }
why-list = ,{ " " }
why-semicolon = ;{ " " }
why-full-stop = .
why-source-default = default
why-source-topic = topic { $topic }
why-source-cluster = cluster

## Explanations: what is explained

# $partition, $leader, $before, $epoch
why-elected = { $leader } became the leader of { $partition } in place of { $before }, in leader epoch { $epoch }
# $partition, $leader, $before, $epoch
why-elected-first = { $leader } became the leader of { $partition }, which had none, in leader epoch { $epoch }
# $partition, $leader, $before, $epoch
why-elected-unclean = { $leader } became the leader of { $partition } by an unclean election, in leader epoch { $epoch }
# $partition, $before, $epoch
why-leader-lost = { $partition } lost its leader, { $before } (leader epoch { $epoch })
# $change, $before, $after
why-with-isr = { $change }; ISR { $before } → { $after }
# $partition, $members, $before, $after
why-isr-shrunk = { $members } left the ISR of { $partition }: { $before } → { $after }
# $partition, $members, $before, $after
why-isr-expanded = { $members } joined the ISR of { $partition }: { $before } → { $after }
# $partition, $members, $before, $after
why-elr-shrunk = { $members } left the ELR of { $partition }: { $before } → { $after }
# $partition, $before, $after
why-reassigned = { $partition } is assigned to other replicas: { $before } → { $after }
# $partition, $leader, $error
why-proposal-refused = The controller refused the ISR that { $leader } proposed for { $partition }: { $error }
# $partition, $leader, $error
why-proposal-answered = { $leader } proposed an ISR for { $partition }, and the controller responded with { $error }
why-fenced = { $broker } was fenced
why-unfenced = { $broker } was unfenced
why-node-deleted = The ZooKeeper node of { $broker } is gone, so the controller treats it as down
why-node-created = { $broker } has a ZooKeeper node again, so the controller treats it as live
why-shutting-down = The controller began the controlled shutdown of { $broker }
# $broker, $error, $count
why-registration-refused =
    { $count ->
        [one] The controller refused to register { $broker } ({ $error }), { $count } time
       *[other] The controller refused to register { $broker } ({ $error }), { $count } times
    }
# $partition, $high-watermark, $length, $leader, $end
why-held = The high watermark of { $partition } was stuck at { $high-watermark } for { $length }, while the log of { $leader } went up to { $end }
# $partition, $replica, $offset, $count
why-truncated =
    { $count ->
        [one] { $replica } truncated its log of { $partition } to offset { $offset }, which removed { $count } record
       *[other] { $replica } truncated its log of { $partition } to offset { $offset }, which removed { $count } records
    }
# $partition, $replica, $count
why-power-lost =
    { $count ->
        [one] { $replica } lost { $count } unflushed record of { $partition }
       *[other] { $replica } lost { $count } unflushed records of { $partition }
    }
# $partition, $replica, $count, $offset
why-power-lost-to =
    { $count ->
        [one] { $replica } lost { $count } unflushed record of { $partition }, down to offset { $offset }
       *[other] { $replica } lost { $count } unflushed records of { $partition }, down to offset { $offset }
    }
# $partition, $producer, $count, $error
why-refused =
    { $count ->
        [one] { $producer } gave up on { $count } record for { $partition }: { $error }
       *[other] { $producer } gave up on { $count } records for { $partition }: { $error }
    }
# $partition, $producer, $count, $error
why-retried =
    { $count ->
        [one] { $producer } retried { $count } batch for { $partition }: { $error }
       *[other] { $producer } retried { $count } batches for { $partition }: { $error }
    }
# $partition, $consumer, $to, $from
why-position-reset = { $consumer } moved from offset { $from } of { $partition } to { $to }
# $partition, $consumer, $error
why-consumer-failed = { $consumer } stopped reading { $partition }: { $error }
# $partition, $producer, $count, $records
why-lost =
    { $count ->
        [one] { $count } acknowledged record of { $producer } in { $partition } is lost: number { $records }
       *[other] { $count } acknowledged records of { $producer } in { $partition } are lost: numbers { $records }
    }
# $partition, $producer, $count, $records
why-duplicated =
    { $count ->
        [one] { $count } record of { $producer } is in { $partition } more than once: number { $records }
       *[other] { $count } records of { $producer } are in { $partition } more than once: numbers { $records }
    }
# $partition, $producer, $count, $records, $wait
why-late =
    { $count ->
        [one] { $count } record of { $producer } in { $partition } was acknowledged late, { $wait } after sending: number { $records }
       *[other] { $count } records of { $producer } in { $partition } were acknowledged late, up to { $wait } after sending: numbers { $records }
    }
# $producer, $count, $records, $partition
why-pending =
    { $count ->
        [one] { $count } record of { $producer } for { $partition } still had no response when the run ended: number { $records }
       *[other] { $count } records of { $producer } for { $partition } still had no response when the run ended: numbers { $records }
    }
# $partition, $producer, $count, $records
why-at-risk =
    { $count ->
        [one] { $count } acknowledged record of { $producer } in { $partition } is at risk: number { $records }
       *[other] { $count } acknowledged records of { $producer } in { $partition } are at risk: numbers { $records }
    }
# $nodes, $time, $length
why-no-controller = { $nodes } was not running for { $length } from { $time }, so no leader could be elected then
# $nodes, $time, $length
why-no-majority = Without { $nodes } the controllers lost their majority at { $time }. For { $length } no leader could be elected
# $nodes, $time, $length
why-no-active-controller = No controller had a majority for { $length } from { $time }, so no leader could be elected then
# $broker, $time
why-stopped-itself = { $broker } stopped itself at { $time }
# $partition, $replicas, $first, $last
why-logs-differ = { $replicas } have different records of { $partition } at offsets { $first } to { $last }
# $partition, $replicas, $offset
why-log-differs = { $replicas } have different records of { $partition } at offset { $offset }
# $partition, $consumer, $length
why-reads-stopped = { $consumer } got nothing from { $partition } for { $length }, although records were waiting
# $partition, $consumer, $count
why-missed =
    { $count ->
        [one] { $consumer } missed { $count } committed record of { $partition }
       *[other] { $consumer } missed { $count } committed records of { $partition }
    }
# $partition, $length
why-unavailable = { $partition } had no working leader for { $length }
# $partition, $leader
why-isr-write-failed = { $leader } could not write a new ISR of { $partition } to ZooKeeper

## Explanations: what happened to nodes and links


## Explanations: where there is nothing to explain

why-nothing = Nothing to explain: no leader, ISR or record was affected

## Explanations: reasons

# $replica, $leader, $time, $limit, $interval, $noticed
why-not-caught-up = { $replica } had not caught up with { $leader } since { $time }. The leader removes a follower from the ISR after { $limit } (replica.lag.time.max.ms); it checks every { $interval } and noticed at { $noticed }.
# $replica, $leader, $time, $limit, $interval, $noticed
why-never-caught-up = { $replica } had not caught up with { $leader } in this leader epoch. The leader removes a follower from the ISR after { $limit } (replica.lag.time.max.ms); it checks every { $interval } and noticed at { $noticed }.
why-only-the-end-counts = { $replica } kept fetching. But before 0.10.2 (KAFKA-4485) a follower has caught up only when it fetches from the very end of the leader's log. One that is always a fetch behind never gets there.
# $replica, $leader, $records, $limit, $interval, $noticed
why-too-far-behind = { $replica } was { $records } records behind { $leader }, and replica.lag.max.messages is { $limit }. Before 0.9 (KIP-16) that alone removes a follower from the ISR, however short it lasts. The leader checks every { $interval } and noticed at { $noticed }.
# $replica, $leader, $limit, $interval, $noticed
why-silent = { $replica } had not fetched from { $leader } for longer than replica.lag.time.max.ms ({ $limit }). The leader checks every { $interval } and noticed at { $noticed }.
# $links, $latency, $count
why-slow-link =
    { $count ->
        [one] the link { $links } has a latency of { $latency }
       *[other] the links { $links } have a latency of { $latency }
    }
# $leader, $length
why-slow-answers = { $leader } takes { $length } to send a fetch response (fetch.send.time)
# $broker, $last-heard, $timeout, $interval, $noticed
why-session-ended = The controller last heard from { $broker } at { $last-heard }. It fences a broker after { $timeout } without a heartbeat (broker.session.timeout.ms); it checks every { $interval } and noticed at { $noticed }.
# $broker, $last-heard, $timeout, $noticed
why-session-ended-at-once = The controller last heard from { $broker } at { $last-heard }. It fences a broker after { $timeout } without a heartbeat (broker.session.timeout.ms); it noticed at { $noticed }.
# $controller, $broker, $last-heard, $timeout, $interval, $noticed
why-new-session-ended = { $controller } became active at { $last-heard }, and gave { $broker } a new session. It fences a broker after { $timeout } without a heartbeat (broker.session.timeout.ms); it checks every { $interval } and noticed at { $noticed }.
# $controller, $broker, $last-heard, $timeout, $noticed
why-new-session-ended-at-once = { $controller } became active at { $last-heard }, and gave { $broker } a new session. It fences a broker after { $timeout } without a heartbeat (broker.session.timeout.ms); it noticed at { $noticed }.
# $broker, $last-heard, $timeout, $agreed, $tick, $noticed
why-session-expired = ZooKeeper last heard from { $broker } at { $last-heard }. It ends a session after { $timeout } of silence (zookeeper.session.timeout.ms{ $agreed }), at the next tick of { $tick } (tickTime): this one at { $noticed }.
why-session-agreed = , for which it takes { $timeout }, between 2 and 20 ticks
why-session-closed = { $broker } closed its ZooKeeper session when it stopped.
why-node-gone = The ZooKeeper node of { $broker } was gone. The controller removes such a broker from every ISR, and it can't be a leader.
why-fenced-leaves-isr = { $broker } was fenced. A fenced broker is removed from every ISR and can't be a leader.
why-log-dir-lost = A log directory of { $broker } has failed. The broker is removed from the ISR of every partition that it had there and can't lead them.
# $broker, $time
why-shutdown-asked = { $broker } asked for a controlled shutdown at { $time }. Before it stops, the controller removes it from every ISR and gives the partitions that it leads to others.
why-unclean-restart = { $broker } registered again after an unclean shutdown. Records that it had not flushed may be missing, so it is removed from the ISR and the ELR.
why-registered-again = { $broker } registered again after a restart, so it is removed from the ISR.
# $broker, $last-heard, $timeout, $setting
why-session-lives = { $broker } restarted before its old session expired (last heartbeat before { $last-heard }, { $setting } { $timeout }). Until then, it is rejected as a second broker with the same ID.
# $broker, $last-heard, $timeout, $setting
why-session-lives-unknown = { $broker } restarted before its old session expired ({ $setting } { $timeout }). Until then, it is rejected as a second broker with the same ID.
why-candidates = Candidates in assignment order: { $replicas }.
why-candidates-by-isr = Candidates in ISR order: { $replicas }.
why-chosen = Elected: { $leader }, the first eligible replica.
why-chosen-nobody = No replica is eligible.
# $logs, $leader
why-longest-log = The rule elects-most-up-to-date, which no version of Kafka has, elects the eligible replica with the longest log, { $leader }: { $logs }.
# $replica, $end
why-log-of = the log of { $replica } ends at { $end }
why-st-valid = { $replica } is in the ISR and active
why-st-valid-elr = { $replica } is in the ELR, which counts while the ISR is empty, and active
why-st-out-of-sync = { $replica } is not in the ISR
why-st-gone = { $replica } is gone from ZooKeeper
why-st-fenced = { $replica } is fenced
why-st-shutting-down = { $replica } is shutting down
why-st-restarted = { $replica } restarted after an unclean shutdown
why-st-log-dir = { $replica } has lost the log directory of its replica
why-unclean-setting = unclean.leader.election.enable is true, so { $leader } can become leader although it is not in the ISR. Committed records that it doesn't have are lost.
why-unclean-always = Before 0.8.2 { $leader } can become leader although it is not in the ISR. Committed records that it doesn't have are lost.
why-unclean-administrator = The administrator asked for an unclean election, so { $leader } can become leader although it is not in the ISR. Committed records that it doesn't have are lost.
why-unclean-last-known = ISR and ELR are empty, and { $leader }, the last known leader, is back. It becomes leader again, whatever unclean.leader.election.enable says. What it lost in the meantime stays lost.
# $replicas, $value
why-waits-for = unclean.leader.election.enable is { $value }, so the partition waits for { $replicas }.
# $replicas, $value
why-waits-for-nobody = unclean.leader.election.enable is { $value }, and no eligible replica is left to wait for.
why-waits-for-anybody = unclean.leader.election.enable is true, so the first replica that comes back becomes leader, even if it lacks records.
why-waits-for-first = Before 0.8.2 the first replica that comes back becomes leader, even if it lacks records.
why-last-member-stays = The last member stays in the ISR although it can't be leader now: { $replica }. This shows whose log is complete.
# $replicas, $minimum
why-enters-elr = The ISR is now smaller than min.insync.replicas ({ $minimum }), so nothing more can be committed, and { $replicas } moved to the eligible leader replicas (ELR). ELR members have every committed record, so one can become leader without data loss if the ISR is empty.
why-preferred-asked = The administrator asked for the preferred leader, the first of the assignment: { $leader }.
# $leader, $interval
why-preferred-timer = { $leader } is the preferred leader, the first of the assignment, and in the ISR. Every { $interval } the controller gives leadership back to preferred leaders (leader.imbalance.check.interval.seconds).
# $leader, $interval
why-preferred-zookeeper = { $leader } is the preferred leader, the first of the assignment, and in the ISR. A controller gives leadership back to preferred leaders 5 s after its election, and then every { $interval } (leader.imbalance.check.interval.seconds).
# $replica, $leader, $offset, $high-watermark, $epoch, $start
why-caught-up = { $replica } asked { $leader } for records from offset { $offset } on, so its log had reached the high watermark ({ $high-watermark }) and the start of leader epoch { $epoch } ({ $start }). It was neither fenced nor shutting down, so it joined the ISR.
# $replica, $leader, $offset, $high-watermark, $epoch, $start
why-caught-up-to-start = { $replica } asked { $leader } for records from offset { $offset } on, so its log had reached the high watermark ({ $high-watermark }) and the start of leader epoch { $epoch } ({ $start }). Before 3.3 nothing else was required, so it joined the ISR.
# $replica, $leader, $offset, $high-watermark, $epoch, $start
why-caught-up-to-mark = { $replica } asked { $leader } for records from offset { $offset } on, so its log had reached the high watermark ({ $high-watermark }). Before 2.0.1 nothing else was required, so it joined the ISR.
# $replica, $epoch, $start, $end
why-below-epoch-start = The log of { $replica } ended at { $end }, before the start of leader epoch { $epoch } ({ $start }). What lies between may be committed, and { $replica } did not have it. Since 2.0.1 (KAFKA-7128) a follower has to copy that first.
# $replica, $time
why-fenced-joins = { $replica } had been fenced at { $time }, and still was. Since 3.3 (KIP-841) a fenced broker can't join an ISR; before, nothing checked that.
# $replica, $leader, $proposed, $restarted
why-stale-proposal = { $leader } had proposed this at { $proposed }. Before the controller received it, { $replica } restarted at { $restarted }, so the proposal was about the previous process. Since 3.5 (KIP-903) the controller detects that by the broker epoch, and refuses.
# $replica, $time
why-joined-isr = { $replica } joined the ISR at { $time }.
# $replica, $time
why-was-out = { $replica } left the ISR at { $time }.
# $broker, $started, $time
why-came-back = { $broker } was started at { $started } and unfenced at { $time }.
# $broker, $started, $time
why-came-back-zookeeper = { $broker } was started at { $started }, and had its ZooKeeper node at { $time }.
# $broker, $time
why-unfenced-again = The controller heard from { $broker } again, and unfenced it at { $time }.
# $broker, $time
why-session-again = { $broker } reached ZooKeeper again, and had its node there at { $time }.
# $link, $time
why-recovered = The link { $link } worked again at { $time }.
# $node, $time
why-recovered-node = { $node } resumed at { $time }.
# $node, $time
why-recovered-process = { $node } was started again at { $time }.
# $node, $time
why-recovered-disk = The disk of { $node } was as fast as usual again at { $time }.
# $node, $time
why-recovered-pace = { $node } was as fast as usual again at { $time }.
# $replica, $leader, $offset, $epoch, $end
why-diverged = { $replica } asked { $leader } for records from its own offset { $offset } on. In the log of { $leader }, leader epoch { $epoch } ends at { $end }, so { $replica } truncated what it had beyond that.
# $replica, $leader, $high-watermark, $end
why-cut-at-high-watermark = { $replica } became a follower of { $leader }. Before 0.11 (KIP-101) a follower then truncates its log to its own high watermark, { $high-watermark }, without asking the leader, since it doesn't know yet whether what lies beyond is committed.
# $replica, $leader, $high-watermark, $end
why-cut-at-high-watermark-had = { $replica } became a follower of { $leader }. Before 0.11 (KIP-101) a follower then truncates its log to its own high watermark, { $high-watermark }, without asking the leader, since it doesn't know yet whether what lies beyond is committed. The log of { $leader } goes on to { $end }, so { $replica } has to copy that again.
# $replica, $leader, $offset
why-asked-epoch-end = { $replica } became a follower of { $leader }, asked it where the last leader epoch of { $replica } ends there, and truncated its log to the response, { $offset }. From 0.11 to 1.1 (KIP-101) that is only an offset: it doesn't say whether { $leader } has that epoch at all (since 2.0 it does, KIP-279).
# $replica, $leader, $offset
why-asked-epoch-end-both = { $replica } became a follower of { $leader }, and asked it where the last leader epoch of { $replica } ends there. The response also names the epoch that { $leader } has. { $replica } looked that up in its own log, and truncated what lies beyond the end of either, from { $offset } on.
# $replica, $leader, $offset, $end
why-beyond-leaders-end = { $replica } asked { $leader } for records from offset { $offset } on, but the log of { $leader } already ends at { $end }. So { $replica } truncated its log to there.
# $replica, $epoch, $time
why-heard-late = The controller had already made { $replica } the leader again at { $time } (leader epoch { $epoch }). But { $replica } received the elections late, one after the other, and acted on an older one first.
# $replica, $epoch, $offset, $leader
why-wrote-alone = What lies beyond offset { $offset } was written by { $replica }, the leader of epoch { $epoch }; { $leader } did not have it when it became leader.
# $leader, $time, $offset
why-had-once = { $leader } had a copy, but lost everything from offset { $offset } on at { $time }.
# $replica, $value, $setting
why-unflushed = { $replica } doesn't wait for its disk before it acknowledges ({ $setting } is { $value }), so records that were only in memory are lost.
# $isr, $time
why-isr-since = The ISR became { $isr } at { $time }.
why-no-leader = From { $time } on, no replica could become leader.
# $time, $end
why-no-leader-until = From { $time } to { $end }, no replica could become leader.
# $leader, $time
why-leader-moved = { $leader } became leader at { $time }.
# $producer, $timeout
why-delivery-timeout = { $producer } gives up on records after delivery.timeout.ms ({ $timeout }), whatever the state of its attempts.
# $producer, $timeout
why-expired = { $producer } gives up on records that have waited for too long.
# $producer, $timeout
why-send-blocked = { $producer } had no metadata or no free buffer for the records, and gave up after max.block.ms ({ $timeout }).
# $producer, $error
why-no-retry = { $error } is not retriable, so { $producer } gave up.
# $producer, $error
why-no-retry-setting = { $producer } does not retry: retries is 0.
# $position, $end
why-cut-below-position = The consumer had read up to offset { $position }, but the log of the new leader ended at { $end }. What it had read beyond that is gone.
why-out-of-range = The leader has no such offset.
why-out-of-range-at = The leader has no offset { $offset }.
# $offset, $policy
why-goes-on-at = auto.offset.reset is { $policy }, so the consumer continues at offset { $offset }.
why-goes-on-at-start = The consumer continues at the start of the log, offset { $offset }, as its library always does.
# $offset, $policy
why-goes-on-where-parted = The consumer continues at offset { $offset }, where the logs diverge (KIP-320). auto.offset.reset is { $policy }; only with none would it stop there.
why-no-reset-policy = auto.offset.reset is none: the application must decide.
# $leader, $epoch, $offsets, $when, $count
why-appended-by =
    { $count ->
        [one] { $leader }, the leader of epoch { $epoch }, appended the record at offset { $offsets } { $when }.
       *[other] { $leader }, the leader of epoch { $epoch }, appended the records at offsets { $offsets } { $when }.
    }
# $leader, $time
why-deposed = Another broker had become leader at { $time }, and { $leader } did not know it.
# $acks, $when, $isr
why-acknowledged-by = Acknowledged { $when }, with acks={ $acks }; the ISR was { $isr }.
# $acks, $when, $isr
why-acknowledged-by-leader = Acknowledged { $when } by the leader alone, without waiting for the rest of the ISR (acks={ $acks }). The ISR was { $isr }.
# $acks, $when, $isr
why-nobody-asked = With acks=0 the producer waits for no replica. The records counted as acknowledged when they were sent, { $when }.
# $isr, $minimum
why-small-isr-is-enough = acks=all waits only for the ISR, { $isr }, and min.insync.replicas ({ $minimum }) asks for no more.
# $isr, $minimum
why-any-isr-is-enough = acks=all waits only for the ISR, { $isr }. Before 0.8.2 there is no minimum for its size.
# $replica, $leader, $time
why-not-counted = The controller had added { $replica } to the ISR at { $time }, but { $leader } did not know yet. Before 2.7 (KIP-497) a leader doesn't count members that it has only proposed, so its high watermark did not wait for { $replica }.
# $replica, $leader, $time, $epoch
why-proposal-forgotten = { $leader } did not wait for { $replica }. It had asked the controller to add { $replica } to the ISR, and the controller had done so. But at { $time } late metadata of partition epoch { $epoch }, which { $leader } already knew, made it drop the pending change.
why-at = at { $time }
# $from, $to
why-from-to = from { $from } to { $to }
# $time, $replicas, $missing
why-had-by = At { $time } only { $replicas } had a complete copy; { $missing } didn't.
# $time, $replicas
why-had-by-all = At { $time } all replicas had a copy: { $replicas }.
# $leader, $end, $epoch
why-elected-without = { $leader } became leader (leader epoch { $epoch }), with a log that ended at offset { $end }.
why-no-elr = Without ELR (eligible.leader.replicas.version is { $value }) only ISR members can become leader, even if others have everything that is committed.
why-only-isr-members = Before 4.0 only ISR members can become leader, even if others have everything that is committed.
# $replica, $time, $offset
why-cut-at = { $replica } truncated its copy at { $time } to match the new leader's log.
why-still-at = { $replica } still has a copy, but can't become leader with it unless something else fails.
why-diverged-copy = { $replica } still has a copy, at offsets where the leader has other records. If it becomes leader, those are lost instead.
why-never-appended = No log ever had it. With acks=0, { $producer } doesn't wait for a response and counts every record as acknowledged once it is sent.
why-appended-twice = The same records were appended more than once: { $times }.
# $time, $offset
why-appended-once-more = offset { $offset } at { $time }
why-not-idempotent = enable.idempotence is false for { $producer }, so the broker could not recognise the duplicate.
why-no-idempotence = Before 0.11 a broker can't recognise that { $producer } has sent a batch before.
why-asked = The administrator asked for it.
# $time, $partition, $replicas
why-move-asked = At { $time } the administrator asked to move { $partition } to replicas { $replicas }.
# $replica, $time
why-log-deleted = { $replica } deleted its log at { $time }, because a reassignment had removed it.
why-removed-in-elr = Kafka kept { $replicas } among the eligible leader replicas (ELR), although a removed replica has no records.
# $minimum, $time
why-minimum-raised = The administrator raised min.insync.replicas to { $minimum } at { $time }.
why-elr-cleared = The administrator set min.insync.replicas. That always empties the ELR, because records may then be committed without its members.
why-old-minimum = When { $leader } committed the records, it still used the old minimum.
why-reassignment-complete = With { $replicas } in the ISR the reassignment is complete.
why-refused-because = The controller's state was newer than the proposal, or a member can't join ({ $error }).
why-accepted-with-new-leader = That is no failure: the controller accepted the ISR, completed the reassignment and elected another leader.
why-newer-in-zookeeper = Before 2.7 a leader writes the ISR to ZooKeeper itself. The state there was newer than the one that { $leader } knew, so the write failed.
why-election-follows = The controller first removed the leader from the ISR, which left { $isr }. Electing the next leader is a second step.
# $replica, $leader
why-ahead-of-leader = The log of { $replica } was longer than that of its leader, { $leader }. From 0.8.2 to 2.0.0 such a follower stops itself rather than truncate, unless unclean.leader.election.enable is true.
why-needs-log-dir = { $broker } can't run without the log directory that has failed.
why-disk-full = A disk of { $broker } was full, so its log directory failed. The data stayed on it.
why-disk-used-up = The logs of { $broker } had filled a disk (disk.size), so its log directory failed. The data stayed on it.
# $broker, $size
why-logs-recovered = After an unclean stop, { $broker } first had to recover { $size } of logs.
# $broker, $rate
why-throttled = A throttle of { $rate }/s held { $broker } back.
why-difference-unnoticed = Before 0.11 (KIP-101) a follower truncates its log by offsets alone, so it doesn't notice that the leader has other records there.
why-difference-unnoticed-by-epochs = A follower truncates its log by leader epochs, and these did not show the difference.
why-position-kept = The consumer went on from offset { $position }, and never read the records that the new leader had written below that.
# $start, $key, $value
why-retention = Retention had deleted the records below offset { $start }: { $key } is { $value }.
# $replica, $leader, $own-end, $start
why-behind-log-start = The log of { $replica } ended at offset { $own-end }, and that of { $leader } began only at { $start }. So { $replica } deleted its log and started anew there.
# $node, $offset
why-started-anew = { $node } has no group, so it kept no position, and started anew at offset { $offset }.
why-died-with-producer = { $node } had no response for these records yet. Those in its buffer are gone; those that it had sent can be in the log.

## Explanations: facts: who did what

# $node, $count, $partition, $end
why-ev-appended =
    { $count ->
        [one] { $node } appends { $count } record to { $partition }; log end { $end }
       *[other] { $node } appends { $count } records to { $partition }; log end { $end }
    }
# $node, $count, $partition, $end
why-ev-replicated =
    { $count ->
        [one] { $node } copies { $count } record of { $partition }; log end { $end }
       *[other] { $node } copies { $count } records of { $partition }; log end { $end }
    }
# $node, $partition, $offset
why-ev-high-watermark = { $node } sets its high watermark of { $partition } to { $offset }
# $node, $partition, $offset, $count
why-ev-truncated =
    { $count ->
        [one] { $node } truncates its log of { $partition } to offset { $offset }, removing { $count } record
       *[other] { $node } truncates its log of { $partition } to offset { $offset }, removing { $count } records
    }
# $node, $partition, $end
why-ev-log-loaded = { $node } loads its log of { $partition }, which ends at { $end }
# $node, $partition, $epoch, $offset
why-ev-became-leader = { $node } becomes leader of { $partition } in leader epoch { $epoch }, which starts at offset { $offset }
# $node, $leader, $partition, $epoch
why-ev-became-follower = { $node } becomes a follower of { $leader } for { $partition } (leader epoch { $epoch })
# $node, $partition, $epoch
why-ev-became-orphan = { $node } has no leader to follow for { $partition } (leader epoch { $epoch })
# $node, $replica, $partition, $time
why-ev-isr-shrink = { $node } asks to remove { $replica } from the ISR of { $partition }: not caught up since { $time }
# $node, $replica, $partition
why-ev-isr-expand = { $node } asks to add { $replica } to the ISR of { $partition }: it has caught up
# $node, $replica, $partition, $epoch
why-ev-isr-forgotten = { $node } drops its pending request to add { $replica } to the ISR of { $partition }, because metadata of partition epoch { $epoch } arrived late
# $node, $partition, $error
why-ev-isr-refused = The ISR that { $node } proposed for { $partition } is refused: { $error }
# $node, $replica, $partition, $offset
why-ev-fetched = { $node } learns from a fetch that { $replica } has all of { $partition } below offset { $offset }
# $node, $partition, $offset, $error
why-ev-append-unconfirmed = { $node } responds with { $error } to a batch that it has written to { $partition } at offset { $offset }
# $node, $partition, $leader, $error
why-ev-fetch-failed = { $node } can't fetch { $partition } from { $leader }: { $error }
# $node, $partition, $epoch, $end
why-ev-diverged = { $node } finds that its log of { $partition } diverges: in the leader's log, epoch { $epoch } ends at { $end }
why-ev-broker-registered = { $node } is registered by the controller
# $node, $error
why-ev-registration-refused = The registration of { $node } is refused: { $error }
why-ev-broker-fenced = { $node } is fenced
why-ev-broker-unfenced = { $node } is unfenced
why-ev-in-controlled-shutdown = The controller begins the controlled shutdown of { $node }
# $node, $time
why-ev-session-expired = The session of { $node } expires: it was last renewed at { $time }
why-ev-config-changed = { $subject } is changed
why-ev-admin-done = The administrator's request is done
why-ev-admin-refused = The administrator's request is refused: { $error }
why-ev-broker-running = { $node } is running and accepts requests
why-ev-shutdown-started = { $node } asks the controller for a controlled shutdown
why-ev-broker-stopped = { $node } has shut down cleanly
why-ev-stopped-itself = { $broker } has stopped itself
why-ev-session-created = { $node } opens a session with ZooKeeper
why-ev-session-closed = { $node } closes its session
why-ev-session-lost = { $node } learns that its session has expired
why-ev-node-created = The ZooKeeper node of { $node } is created
why-ev-node-deleted = The ZooKeeper node of { $node } is gone: its session has ended
# $node, $epoch
why-ev-controller-elected = { $node } becomes the controller, epoch { $epoch }
why-ev-controller-gone = { $node } is no longer the controller: its session has ended
# $node, $epoch
why-ev-controller-election = { $node } stands for election as the active controller, epoch { $epoch }
# $node, $epoch
why-ev-controller-active = { $node } becomes the active controller, epoch { $epoch }
why-ev-controller-inactive = { $node } is no longer the active controller
# $node, $count
why-ev-metadata-truncated =
    { $count ->
        [one] { $node } removes { $count } metadata change that was never committed
       *[other] { $node } removes { $count } metadata changes that were never committed
    }
# $node, $epoch, $error
why-ev-control-refused = { $node } refuses a request from the controller on { $epoch }: { $error }
# $node, $count, $partition
why-ev-produced =
    { $count ->
        [one] { $node } gets { $count } record to send to { $partition }
       *[other] { $node } gets { $count } records to send to { $partition }
    }
# $node, $partition, $attempt
why-ev-sent = { $node } sends a batch to { $partition } (attempt { $attempt })
# $node, $count, $partition, $acks
why-ev-acknowledged =
    { $count ->
        [one] { $node }: { $count } record acknowledged by { $partition } (acks={ $acks })
       *[other] { $node }: { $count } records acknowledged by { $partition } (acks={ $acks })
    }
# $node, $partition, $error
why-ev-retried = { $node } will retry a batch for { $partition }: { $error }
# $node, $count, $partition, $error
why-ev-refused =
    { $count ->
        [one] { $node } gives up on { $count } record for { $partition }: { $error }
       *[other] { $node } gives up on { $count } records for { $partition }: { $error }
    }
# $node, $epoch
why-ev-producer-epoch = { $node } continues with producer epoch { $epoch }
# $node, $producer, $partition, $error
why-ev-produce-refused = { $node } refuses a batch of { $producer } for { $partition }: { $error }
# $node, $producer, $partition, $offset
why-ev-duplicate-dropped = { $node } recognises a duplicate batch of { $producer }, already in { $partition } at offset { $offset }
# $node, $count, $partition, $offset
why-ev-consumed =
    { $count ->
        [one] { $node } reads { $count } record of { $partition }, up to offset { $offset }
       *[other] { $node } reads { $count } records of { $partition }, up to offset { $offset }
    }
# $node, $partition, $offset
why-ev-position-reset = { $node } sets its position in { $partition } to { $offset }
# $node, $partition, $error
why-ev-offset-refused = { $node } can't get an offset of { $partition } to read from: { $error }
# $node, $partition, $error
why-ev-consumer-failed = { $node } stops reading { $partition }: { $error }
# $node, $peer
why-ev-disconnected = { $node } loses its connection to { $peer }
# $node, $peer
why-ev-request-timed-out = A request from { $node } to { $peer } times out
# $node, $length, $work
why-ev-worked = { $node } took { $length } for { $work }
# $node, $length, $work, $waited
why-ev-worked-later = { $node } took { $length } for { $work }, which had waited { $waited } for a request handler
why-work-produce = a produce request
why-work-follower-fetch = a follower's fetch
why-work-consumer-fetch = a consumer's fetch
why-work-other = a request
why-work-replication = writing what it had fetched
why-work-metadata = new metadata
why-ev-process-down = { $node } is down
why-ev-process-up = The process of { $node } starts
# $node, $count, $partition, $offset
why-ev-log-start-moved = { $node } deletes old records of { $partition } ({ $count }); the log now starts at offset { $offset }
# $node, $partition
why-ev-coordinator-loaded = { $node } reads { $partition } and becomes the coordinator of its groups
# $node, $partition
why-ev-coordinator-resigned = { $node } is no longer the coordinator of the groups in { $partition }
# $node, $group, $offset, $partition
why-ev-offset-loaded = { $node } finds that group { $group } has committed offset { $offset } for { $partition }
# $group, $offset, $partition
why-ev-offset-committed = Group { $group } has committed offset { $offset } for { $partition }
# $node, $partition
why-ev-commit-acknowledged = { $node } acknowledges a group's commit, which is in { $partition }
# $node, $group
why-ev-member-joined = { $node } joins group { $group }
# $node, $group
why-ev-member-left = { $node } leaves group { $group }
# $node, $group
why-ev-member-silent = { $node } is removed from group { $group }: its session has timed out
# $node, $group
why-ev-member-late = { $node } is removed from group { $group }: it didn't take part in the rebalance in time
# $node, $group
why-ev-member-replaced = { $node } is removed from group { $group }: another consumer has joined with its group.instance.id
why-ev-rebalance-started = Group { $group } begins to rebalance
# $group, $generation, $members
why-ev-rebalance-completed = Group { $group } has rebalanced (generation { $generation }, members: { $members })
why-ev-group-empty = Group { $group } has no members
# $node, $broker
why-ev-coordinator-reached = { $node } reaches its coordinator, { $broker }
# $node, $error
why-ev-coordinator-lost = { $node } has no coordinator: { $error }
# $node, $partition
why-ev-assigned = { $node } is assigned { $partition }
# $node, $partition
why-ev-revoked = { $node } gives up { $partition }
# $node, $partition
why-ev-partition-lost = { $node } notices that { $partition } is no longer its own
# $node, $partition
why-ev-no-offset = { $node } learns that its group has no committed offset for { $partition }
# $node, $offset, $partition
why-ev-offset-fetched = { $node } learns its group's committed offset for { $partition }: { $offset }, with a leader epoch
# $node, $offset, $partition
why-ev-offset-fetched-bare = { $node } learns its group's committed offset for { $partition }: { $offset }, with no leader epoch to check
# $node, $partition, $offset
why-ev-resumed = { $node } continues { $partition } at offset { $offset }, which its group has committed
# $node, $partition, $offset
why-ev-processed = { $node } has processed { $partition } up to offset { $offset }
# $node, $error
why-ev-commit-failed = { $node } fails to commit its offsets: { $error }
why-ev-poll-timed-out = { $node } hasn't polled for max.poll.interval.ms, and gives up its partitions
# $node, $count, $partition
why-ev-power-lost =
    { $count ->
        [one] { $node } loses { $count } unflushed record of { $partition }
       *[other] { $node } loses { $count } unflushed records of { $partition }
    }
# $node, $count, $partition
why-ev-log-lost =
    { $count ->
        [one] { $node } loses its log of { $partition } with the disk: { $count } record
       *[other] { $node } loses its log of { $partition } with the disk: { $count } records
    }
# $node, $partition
why-ev-replica-deleted = { $node } deletes its replica of { $partition }
# $node, $partition
why-ev-replica-offline = { $node } can no longer use its log of { $partition }
# $node, $partition, $rate
why-ev-throttled = A throttle of { $rate }/s holds { $node } back in { $partition }
# $node, $size
why-ev-recovery = { $node } begins to recover { $size } of logs
# $node, $dir
why-ev-disk-full = { $node } has no space left in { $dir }
# $node, $dir
why-ev-log-dir-failed = { $node } notices that log directory { $dir } has failed
# $node, $dir
why-ev-log-dir-offline = The controller learns that log directory { $dir } of { $node } has failed
why-ev-halted = { $node } stops: it can't run without the log directory that failed

## Explanations: partition changes

# $partition, $leader, $isr
why-ch-created = { $partition } is created: leader { $leader }, ISR { $isr }
why-ch-deleted = { $partition } is deleted with its topic
# $partition, $leader, $epoch
why-ch-leader = { $partition }: { $leader } elected leader, leader epoch { $epoch }
# $partition, $epoch
why-ch-no-leader = { $partition } has no leader, leader epoch { $epoch }
# $before, $after
why-ch-isr = ISR { $before } → { $after }
# $before, $after
why-ch-elr = ELR { $before } → { $after }
# $before, $after
why-ch-replicas = replicas { $before } → { $after }
why-ch-recovered = leader recovered
why-ch-unclean = unclean election: records may be lost
# $partition, $epoch, $partition-epoch
why-ch-other = { $partition }: leader epoch { $epoch }, partition epoch { $partition-epoch }
# $partition, $changes
why-ch-subject = { $partition }: { $changes }
why-cause-gone = the node of { $broker } in ZooKeeper was gone
why-cause-back = { $broker } was back in ZooKeeper
why-cause-fenced = { $broker } was fenced
why-cause-stopped = { $broker } has stopped
why-cause-unfenced = { $broker } was unfenced
why-cause-registered = { $broker } registered after an unclean shutdown
why-cause-shutdown = { $broker } is shutting down
why-cause-shrink = the leader removed a follower that lagged
why-cause-expand = the leader added a follower that had caught up
why-cause-recovered = the leader has recovered
why-cause-election = leader election
why-cause-reassignment = reassignment
why-cause-config = a setting changed
why-cause-directory = log directory assigned
why-cause-log-dir = a log directory of { $broker } failed

## Explanations: what the script makes happen

why-act-crash = { $node } crashes (kill -9)
why-act-power-loss = { $node } loses power
why-act-stop = { $node } begins to shut down
why-act-start = { $node } starts
why-act-restart = { $node } is restarted
why-act-pause = { $node } is paused (SIGSTOP)
why-act-resume = { $node } resumes (SIGCONT)
why-act-commit = { $node } commits its offsets
why-act-begin-transaction = { $node } begins a transaction
why-act-commit-transaction = { $node } commits its transaction
why-act-abort-transaction = { $node } aborts its transaction
why-act-wipe = { $node } gets an empty disk
why-act-delete-shutdown-file = { $node } loses its clean-shutdown file
why-act-lose-tail = { $node } loses the end of a log
# $node, $dir
why-act-fail-log-dir = The disk of log directory { $dir } of { $node } fails
# $node, $dir
why-act-replace-log-dir = Log directory { $dir } of { $node } gets an empty disk
why-act-fill-disk = Other files fill a disk of { $node }
why-act-free-disk = A disk of { $node } has room again
# $partition, $rate
why-act-throttle = The move of { $partition } is throttled to { $rate }/s
why-act-cut = The link { $link } is cut
why-act-heal = The link { $link } is healed
why-act-heal-all = Every link is healed
# $link, $latency
why-act-slow = The latency of the link { $link } is now { $latency }
# $node, $latency
why-act-slow-disk = Each write to the disk of { $node } now takes { $latency }
why-act-usual-disk = The disk of { $node } is as fast as usual again
# $node, $factor
why-act-slow-broker = { $node } is now { $factor } times as slow as usual
why-act-usual-pace = { $node } is as fast as usual again
# $node, $time
why-act-slow-consumer = { $node } now takes { $time } for each record
why-act-elect-preferred = The administrator asks for preferred leaders: { $partitions }
why-act-elect-unclean = The administrator asks for an unclean election: { $partitions }
# $target, $setting, $value
why-act-set = { $target }: { $setting } is set to { $value }
# $target, $setting
why-act-unset = { $target }: { $setting } goes back to its default
why-act-cluster = cluster
# $producer, $count
why-act-produce =
    { $count ->
        [one] { $producer } is told to send { $count } record
       *[other] { $producer } is told to send { $count } records
    }
# $producer, $interval
why-act-rate = { $producer } now sends a record every { $interval }
why-act-rate-stop = { $producer } stops sending
why-act-consume = { $consumer } continues reading
why-act-consume-stop = { $consumer } stops reading
# $partition, $replicas
why-act-reassign = The administrator moves { $partition } to replicas { $replicas }
why-act-reassign-cancel = The administrator cancels the move of { $partition }
why-act-create-topic = The administrator creates topic { $topic }
why-act-delete-topic = The administrator deletes topic { $topic }
# $topic, $count
why-act-grow-topic = The administrator grows topic { $topic } to { $count } partitions
why-act-ignored = No effect: { $action }
why-act-start-waits = { $node } will start again as soon as it has stopped
why-act-everything = all partitions
# $holders, $lacking
why-depends-on-election = The records are kept if the next leader is { $holders }, but can be lost if it is { $lacking }.
# $holders, $lacking
why-depends-on-operator = The records are kept only if an operator elects { $holders }, which is out of sync, before { $lacking } becomes leader.
why-depends-on-delivery = The records are still in transit, and are lost unless they reach a leader.
why-nothing-could-change = No leader could be elected, and no ISR changed.

## Causes that trials have confirmed

# $time, $end, $cause
cause-from-to = From { $time } to { $end }: { $cause }
cause-in-brackets = { " " }({ $lines })
# $lines, $count
cause-lines =
    { $count ->
        [one] line { $lines }
       *[other] lines { $lines }
    }
# $first, $second
cause-either = Either was enough: { $first }, or { $second }.
cause-any = Any one of these was enough: { $ways }.
cause-no-fault = It happens without the script's faults too.
# $count, $seeds
cause-chance = It depends on chance: it happens with { $count } of { $seeds } seeds.
# $seeds, $least, $most
cause-chance-amount = The number depends on chance: { $seeds } seeds give { $least } to { $most }.
# $count, $lines
cause-untried =
    { $count ->
        [one] The causes may be incomplete: the run is too long to try it without { $count } of its faults{ $lines }.
       *[other] The causes may be incomplete: the run is too long to try it without each of { $count } faults{ $lines }.
    }
cause-unproved = The causes may be incomplete: the run is too long to try whether these faults alone are enough.
cause-settings-untried = The run is too long to try other seeds.
cause-pending = Running the script without each fault, to find the causes…
cause-bystanders = The harm is no smaller without { $lines }.
cause-see-all = Every event: { $command }
cause-mark-needed = cause
cause-mark-either = alternative cause
cause-mark-bystander = plays no part
cause-restart-unfinished = the rolling restart had not finished when the run ended
cause-move-unfinished = the reassignment of { $partitions } had not finished when the run ended
cause-under-replicated = a replica of { $partition } was outside the ISR when the run ended
# $clause, $broker, $rate, $count
cause-never-catches-up = { $clause }: at { $rate }/s, broker { $broker } never catches up (lag { $count })
# $clause, $broker, $rate, $count
cause-still-throttled = { $clause }: at { $rate }/s, broker { $broker } is still behind (lag { $count })
cause-disks-full = a disk was full { $places }
# $topic, $others, $own, $theirs
cause-weaker-topic = Topic { $topic } is weaker than { $others }: it has { $own } instead of { $theirs }.
# $topic, $others, $own, $theirs
cause-weaker-racks = Topic { $topic } is weaker than { $others }: its replicas are in fewer racks ({ $own } instead of { $theirs }).
cause-other-topics = { $count } other topics
cause-no-spare = With min.insync.replicas={ $minimum }, it has no replica to spare.
cause-so-no-spare = So it has no replica to spare.
cause-weaker-lost = Some of its acknowledged records are lost or at risk.
cause-weaker-stalled = One of its partitions made no progress for acks=all for { $length } in all.
cause-weaker-elsewhere = The records above belong to another topic.
# $broker, $time
cause-recovering = broker { $broker } was still recovering its logs when the run ended, and needs until { $time }
# $broker, $percent
cause-disk-fills = a disk of broker { $broker } got { $percent }% full, without the indexes and Kafka's own logs that a real one holds too
cause-on-their-way =
    { $count ->
        [one] { $count } record with acks=0 had not reached a log when the run ended
       *[other] { $count } records with acks=0 had not reached a log when the run ended
    }
cause-shared-link = real requests can wait less: connections share a narrow link, and Highwater's sends one message at a time
cause-old-pages = a real power loss would probably take fewer records: Linux flushes after about 30 s, and Highwater doesn't simulate that
# $time, $clients
cause-both-sides = the cut at { $time } left { $clients } connected to both sides
# $said, $count
cause-without-rack = { $said }: { $count ->
        [one] it has
       *[other] they have
    } no `rack`
cause-topic-deleted = topic { $topic } was deleted with its records. Real clients can create it again (auto.create.topics.enable), and these don't
cause-topic-grown = real clients use the new partitions of { $topic } once they refresh their metadata, and these don't
cause-instant-recovery = broker { $broker } checked its large logs in no time, and a real one would be back later: set log.recovery.rate
cause-slow-coordinator = real waits can differ: only some of a coordinator's writes wait for the slow disk of broker { $broker } here
cause-without-sizes = real records can take more or less room and time
cause-without-timeouts = a real node can give up on a silent one sooner or later
# $broker, $time
cause-on-broker-at = on broker { $broker } at { $time }
# $action, $time
cause-no-effect = `{ $action }` at { $time } had no effect
cause-no-effect-running = { $clause }, because the broker was still running
# $clause, $role
cause-no-effect-vacant = { $clause }, because no broker was { $role } then
# $clause, $count
cause-no-effect-more =
    { $count ->
        [one] { $clause }; nor had { $count } more action
       *[other] { $clause }; nor had { $count } more actions
    }
cause-follower-reads = Highwater doesn't simulate how { $library } reads from followers: it uses the Java client's rules.
cause-without-threads = on a slow broker, that can decide which requests wait

## Advice: what would have prevented a loss, and at what price

# $count, $subject
advice-lost =
    { $count ->
        [one] { $count } acknowledged record of { $subject } was lost.
       *[other] { $count } acknowledged records of { $subject } were lost.
    }
# $count, $subject
advice-at-risk =
    { $count ->
        [one] { $count } acknowledged record of { $subject } is at risk.
       *[other] { $count } acknowledged records of { $subject } are at risk.
    }
# $count, $subject
advice-duplicated =
    { $count ->
        [one] The log has { $count } duplicate record of { $subject }.
       *[other] The log has { $count } duplicate records of { $subject }.
    }
# $count, $subject
advice-failed =
    { $count ->
        [one] { $count } record of { $subject } was refused or timed out.
       *[other] { $count } records of { $subject } were refused or timed out.
    }
# $length, $producer
advice-slow = Writes of { $producer } were slow for { $length }.
# $length, $producer
advice-stopped = Writes of { $producer } stopped for { $length }.
# $length, $name
advice-unread = Consumer { $name } got nothing for { $length }, although records were waiting.
# $length, $partition
advice-leaderless = { $partition } had no working leader for { $length }.
advice-more-partitions =
    { $count ->
        [one] The same advice applies to { $count } more partition.
       *[other] The same advice applies to { $count } more partitions.
    }
# $setting, $producer
advice-of-producer = { $setting } for producer { $producer }
# $setting, $producers
advice-of-producers = { $setting } for producers { $producers }
# $setting, $producer
advice-of-idempotence = { $setting }, which needs acks=all, for producer { $producer }
# $setting, $topic
advice-of-topic = { $setting } for topic { $topic }
# $setting, $name
advice-of-consumer = { $setting } for consumer { $name }
advice-of-cluster = { $setting }
advice-no-elect-unclean = don't force an unclean leader election
advice-restart-in-sync = restart each broker only when the last one is back in sync
advice-three-controllers = run three controllers
advice-five-controllers = run five controllers
# $topic, $factor
advice-another-broker = run { $factor } brokers, and give { $topic } { $factor } replicas
advice-spread = put the replicas of { $topic } into different racks
# $ids, $topic
advice-own-rack = put brokers { $ids }, which fail together, into a rack of their own, and spread the replicas of { $topic } over the racks
advice-another-rack = add a broker in a new rack, and spread the replicas of { $topic } over the racks
# $ids, $count
advice-reassign =
    { $count ->
        [one] reassign the replicas of broker { $ids } when it is removed
       *[other] reassign the replicas of brokers { $ids } when they are removed
    }
# $first, $second
advice-both = { $first } together with { $second }
advice-helps = Prevents it: { $change }.
# $change, $count
advice-partly-records =
    { $count ->
        [one] Reduces it to { $count } record: { $change }.
       *[other] Reduces it to { $count } records: { $change }.
    }
# $change, $length
advice-partly-time = Reduces it to { $length }: { $change }.
advice-no-use = Little or no effect on its own: { $change }.
advice-cut-short = Not tested, because the run takes too long: { $change }.
advice-no-single =
    { $count ->
        [one] The one change that was tried doesn't prevent it.
       *[other] None of the { $count } changes tried prevents it on its own.
    }
advice-nothing-to-try = Highwater knows no change to try against this.
advice-incomplete = Not every pair was tried: there are too many.
advice-at-no-price = { " " }No trade-off in this run.
advice-weaker = { " " }Weaker durability: a later failure can lose records.
advice-copies-cost = { " " }Another copy of each record needs more disk space and network traffic.
advice-machines-cost = { " " }It takes more machines.
advice-session-cost = { " " }Shorter pauses then count as failures, and get a broker fenced.
advice-member-session-cost = { " " }Shorter pauses of a member then start a rebalance.
advice-lag-cost = { " " }Shorter delays then take a follower out of the ISR.
advice-request-cost = { " " }Requests that are only slow then time out too.
advice-retention-cost = { " " }Logs then need more disk space, and a lag can grow unnoticed.
advice-patience-cost = { " " }The application then hears of a failure later.
advice-upgrade-cost = { " " }An upgrade of brokers and clients changes defaults too.
advice-downgrade-cost = { " " }That release lacks later fixes, and a cluster can't always go back to it.
advice-third-site = move controller { $controller } to a third site
advice-third-site-cost = { " " }It takes a machine in a third site.
advice-orderly-restart-cost = { " " }This holds only for planned restarts, and they take longer.
advice-elect-by-hand = force an unclean election at { $time }
advice-operator-cost = { " " }Somebody has to notice the failure and act in time.
# $group, $setting
advice-keep-up = make group { $group } handle records faster ({ $setting })
advice-keep-up-cost = { " " }It takes faster processing, or more members and partitions.
# $count, $partition
advice-throttled = Throttled replicas had a lag of { $count } { $count ->
        [one] record
       *[other] records
    } at the end.
# $broker, $time
advice-make-room = make room on broker { $broker } at { $time }, and restart it
advice-let-recover = let a broker finish its recovery, instead of killing it
# $topic, $time
advice-unthrottle = remove the throttle of { $topic } at { $time }, once the move is done
advice-let-recover-cost = { " " }A liveness probe then needs more patience at the start.
advice-larger-disks-cost = { " " }Unless retention frees room in time, they only fill up later.
advice-deletion-cost = { " " }Older records are then deleted, read or not.
advice-threads-cost = { " " }The disk has to be fast enough for all threads.
advice-segments-cost = { " " }Brokers then have more open files, and flush more often.
advice-throttle-cost = { " " }Copying then leaves less of the network and the disks to clients.
advice-exactly-once = put output and offsets into one transaction (transactional.id, commit=transaction)
advice-exactly-once-cost = { " " }Readers of the output need read_committed, and wait for each commit.
advice-transaction-timeout-cost = { " " }A transaction that takes longer is aborted.
advice-in-flight-cost = { " " }Each batch waits for the response to the last one.
advice-by-chance = Helps only with some seeds: { $change }.
advice-here-only = Prevents it in this run, and reduces it with other seeds: { $change }.
advice-worse = Does more harm than good: { $change }.
advice-none-helps = Nothing that was tried helps.
advice-see-all = For every change that was tried, run: { $command }
advice-needs-all = { " " }One offline broker then stops writes with acks=all.
advice-disks-cost = { " " }On a real disk each record waits for the flush, which takes no time here.
advice-price = { " " }Trade-off: { $prices }.
advice-separator = ;{ " " }
# $count, $faults
advice-safe = The same search with it: nothing found in { $count } schedules with up to { $faults }.
# $count, $faults
advice-not-safe = Not enough: other failures still lose records, found after { $count } schedules with up to { $faults }.
advice-none-safe = None of these changes prevents every loss that the search finds.
# $count, $faults
advice-still-over = Not enough: other failures still exceed a limit, found after { $count } schedules with up to { $faults }.
advice-none-within = None of these changes keeps your limits under all failures that the search finds.
advice-nothing = Nothing to prevent: no record was lost, duplicated or refused, and neither a client nor a leader was out for more than 1 s.
# Between two settings
advice-effect-also = { " " }and{ " " }
advice-list = ,{ " " }
# $count, $group
advice-skipped =
    { $count ->
        [one] Group { $group } skipped { $count } record.
       *[other] Group { $group } skipped { $count } records.
    }
# $count, $subject
advice-reordered =
    { $count ->
        [one] { $count } record of { $subject } is in the log after a later one.
       *[other] { $count } records of { $subject } are in the log after later ones.
    }
# $count, $subject
advice-misdecided =
    { $count ->
        [one] { $count } record of { $subject } hangs in its transaction, or is visible without a commit.
       *[other] { $count } records of { $subject } hang in their transaction, or are visible without a commit.
    }
# $count, $group
advice-unwritten =
    { $count ->
        [one] { $count } processed input of group { $group } is missing from its output.
       *[other] { $count } processed inputs of group { $group } are missing from its output.
    }
# $count, $group
advice-written-again =
    { $count ->
        [one] { $count } input of group { $group } is in its output more than once.
       *[other] { $count } inputs of group { $group } are in its output more than once.
    }
# $count, $group
advice-repeated =
    { $count ->
        [one] Group { $group } processed { $count } record again.
       *[other] Group { $group } processed { $count } records again.
    }
# $length, $group
advice-idle = Group { $group } stalled for { $length }.
# $length, $group
advice-commits-stuck = Commits of group { $group } were stuck for { $length } in all.
# $setting, $group
advice-of-group = { $setting } for the members of group { $group }
advice-offsets-replicas = give __consumer_offsets { $factor } replicas
# $schedules, $faults
advice-still-skips = Not enough: other failures still make a group skip records, found after { $schedules } schedules with up to { $faults }.
advice-also = { " " }Also: { $changes }.
advice-leave-out = leave out `{ $line }`
# $broker, $time
advice-stop-blocking = stop broker { $broker } at { $time }, so that it leaves the ISR
# $count, $group
advice-behind =
    { $count ->
        [one] { $count } record waited long for group { $group }.
       *[other] { $count } records waited long for group { $group }.
    }
# $count, $name
advice-lagging =
    { $count ->
        [one] { $count } record waited long for consumer { $name }.
       *[other] { $count } records waited long for consumer { $name }.
    }
# $count, $subject
advice-aborted =
    { $count ->
        [one] { $count } acknowledged record of { $subject } was aborted.
       *[other] { $count } acknowledged records of { $subject } were aborted.
    }
advice-commit-cost = { " " }That is enable.auto.commit=false and a synchronous commit after each poll's records. A crash just before a commit still repeats records.
advice-batch-cost = { " " }Larger batches take more memory.
advice-keys-cost = { " " }Without keys, related records go to different partitions and lose their order.
advice-small-batch-cost = { " " }Smaller batches need more requests.
advice-open-cost = { " " }A producer that fails then holds read_committed up for that long.
advice-lower-bound-cost = { " " }The edit lowers group.consumer.min.session.timeout.ms too. Shorter pauses of a member then start a rebalance.
advice-own-id-cost = { " " }That is only for producers that do different work: neither fences the other any more.
advice-leave-out-cost = { " " }Whatever that request was for stays undone.
advice-interval-cost = { " " }A crash just before a commit still repeats records.

## Search for schedules that lose data

# $count, $faults
search-nothing = No loss found in { $count } schedules with up to { $faults }, and Kafka's guarantees held. This isn't a proof: other schedules can still lose records.
search-crashes =
    { $count ->
        [one] one crash
       *[other] { $count } crashes
    }
search-power-losses =
    { $count ->
        [one] one power loss
       *[other] { $count } power losses
    }
search-restarts =
    { $count ->
        [one] one restart
       *[other] { $count } restarts
    }
search-pauses =
    { $count ->
        [one] one pause
       *[other] { $count } pauses
    }
search-cuts =
    { $count ->
        [one] one cut link
       *[other] { $count } cut links
    }
search-slow-links =
    { $count ->
        [one] one slow link
       *[other] { $count } slow links
    }
search-slow-disks =
    { $count ->
        [one] one slow disk
       *[other] { $count } slow disks
    }
search-bursts =
    { $count ->
        [one] one burst of records
       *[other] { $count } bursts of records
    }
search-racks =
    { $count ->
        [one] one failure of a rack
       *[other] { $count } failures of racks
    }
# $elections, $isr-changes, $truncations, $courses
search-covered = Schedules with a leader election: { $elections }; with an ISR change: { $isr-changes }; with a truncated log: { $truncations }. Different courses of events: { $courses }.
search-nothing-random = Nothing found in { $count } random schedules: every guarantee of Kafka held. This isn't a proof.
search-no-records = Can't tell: the script has no acknowledged records, so none could be lost. Add a producer that can write.
search-found =
    { $count ->
        [one] Found in the first schedule.
       *[other] Found after { $count } schedules.
    }
search-weak = Kafka doesn't guarantee records that are acknowledged with acks=0 or acks=1. More failures can lose them.
# $length
search-too-short = This run is too short for a failover, which can take up to { $length }. Make the run longer to find more.
search-without-power-loss = Power losses were not tried. They can lose records that aren't flushed to disk yet.
search-no-racks = The script has no racks, so none could fail. Give the brokers a `broker.rack`.
search-without-racks = The failure of a whole rack was not tried.
search-own = The script needs no further failure for this.
# $guarantee, $time, $what
search-violated = Kafka's guarantee “{ $guarantee }” was violated at { $time }: { $what }.
search-unmet = `expect { $expectation }` failed.
# $futures
search-odds = The rest of the run was repeated { $futures } times from each moment. The later failures came at other times, hit other brokers or were left out. Load and network stayed the same. Share of runs with the same result:
search-odds-decided = From { $time } on, every run ended like this.
search-odds-nothing = nothing is lost in this run, every guarantee holds and no expectation fails
search-odds-nothing-help = `highwater search FILE` looks for failures that lose data
search-members =
    { $count ->
        [one] { $count } failure of a group's member
       *[other] { $count } failures of groups' members
    }
# $schedules, $faults
search-nothing-skipped = No loss and no skipped record found in { $schedules } schedules with up to { $faults }, and Kafka's guarantees held. This isn't a proof: other schedules can still lose or skip records.
search-only-losses = The search went on after this loss. No group skipped a record in { $schedules } schedules.
search-within-limits = No schedule exceeded your limits.
search-skips-markers = Atomic transactions are not among these guarantees: this release can skip a marker (KAFKA-20734).

## Verdict of a run

# $acks
verdict-head-not-guaranteed = No acknowledged record was lost this time, but acks={ $acks } doesn't guarantee it.
verdict-head-but = { $problem }. No acknowledged record was lost.
verdict-lost =
    { $count ->
        [one] { $count } acknowledged record was lost
       *[other] { $count } acknowledged records were lost
    }
verdict-at-risk =
    { $count ->
        [one] { $count } acknowledged record is at risk
       *[other] { $count } acknowledged records are at risk
    }
verdict-good = no acknowledged record was lost
verdict-empty = no records were sent
verdict-not-guaranteed = with acks={ $acks }, such a failure can lose acknowledged records
verdict-duplicated =
    { $count ->
        [one] { $count } duplicate record was written
       *[other] { $count } duplicate records were written
    }
verdict-reordered =
    { $count ->
        [one] { $count } record is out of order
       *[other] { $count } records are out of order
    }
verdict-diverged = the replicas of { $partitions } have diverged
# $partition, $count
verdict-more-partitions =
    { $count ->
        [one] { $partition } and { $count } more partition
       *[other] { $partition } and { $count } more partitions
    }
verdict-partitions = { $count } partitions
verdict-no-writes = no write succeeded
verdict-stopped = no write has succeeded since { $time }
# $time, $producers
verdict-stopped-of = no write of { $producers } has succeeded since { $time }
verdict-failed =
    { $count ->
        [one] { $count } write failed
       *[other] { $count } writes failed
    }
# $length, $wait
verdict-slow-writes = writes were slow { $length }: each took up to { $wait }
# $name, $length, $wait
verdict-slow-writes-of = writes of producer { $name } were slow { $length }: each took up to { $wait }
# $longest, $usual
verdict-instead-of = { $longest } instead of { $usual }
# $name, $count, $wait
verdict-group-behind =
    { $count ->
        [one] group { $name } fell behind: { $count } record waited for up to { $wait }
       *[other] group { $name } fell behind: { $count } records waited for up to { $wait }
    }
# $name, $count, $wait
verdict-consumer-behind =
    { $count ->
        [one] consumer { $name } fell behind: { $count } record waited for up to { $wait }
       *[other] consumer { $name } fell behind: { $count } records waited for up to { $wait }
    }
# $clause, $count
verdict-more-slowed =
    { $count ->
        [one] { $clause }; { $count } more client had long waits
       *[other] { $clause }; { $count } more clients had long waits
    }
# $what, $who, $value, $limit
verdict-over-limit = { $what } of { $who } was { $value }, and your limit is { $limit }
# $what, $who, $limit, $count
verdict-unacknowledged =
    { $count ->
        [one] { $what } of { $who } exceeds your limit of { $limit }: { $count } write failed, or was overdue at the end
       *[other] { $what } of { $who } exceeds your limit of { $limit }: { $count } writes failed, or were overdue at the end
    }
# $clause, $count
verdict-more-over-limit =
    { $count ->
        [one] { $clause }; { $count } more client exceeded its limit
       *[other] { $clause }; { $count } more clients exceeded their limits
    }
# $what, $who
verdict-limit-unmeasured = your limit on { $what } of { $who } was not tested: there was nothing to measure
# $what, $who
verdict-limit-undecided = your limit on { $what } of { $who } is undecided: the run ended before its last records got through
# $name, $partitions, $length
verdict-write-outage = writes stopped { $length }
# $name, $partitions, $length
verdict-write-outage-of = writes of producer { $name } stopped { $length }
# $name, $partitions, $length
verdict-write-outage-in = writes to { $partitions } stopped { $length }
# $name, $partitions, $length
verdict-write-outage-of-in = writes of producer { $name } to { $partitions } stopped { $length }
# $name, $partitions, $length
verdict-read-outage = consumer { $name } got nothing { $length }, although records were waiting
# $name, $partitions, $length
verdict-read-outage-in = consumer { $name } got nothing from { $partitions } { $length }, although records were waiting
# $length, $from
verdict-for-the-rest = for { $length }, from { $from } to the end of the run
# $length, $count
verdict-for-often = { $count } times, for { $length } in all
verdict-for-up-to = for up to { $length }
verdict-for-up-to-the-end = for up to { $length }, and not all had resumed when the run ended
verdict-for-up-to-in-all = for up to { $length } in all
# $outage, $count
verdict-more-producers =
    { $count ->
        [one] { $outage }; { $count } more producer had an outage
       *[other] { $outage }; { $count } more producers had outages
    }
# $outage, $count
verdict-more-consumers =
    { $count ->
        [one] { $outage }; { $count } more consumer had an outage
       *[other] { $outage }; { $count } more consumers had outages
    }
# $partition, $length
verdict-no-leader = { $partition } had no working leader for { $length }
# $count, $length
verdict-no-leaders = { $count } partitions had no working leader for up to { $length }
# $name, $count
verdict-missed =
    { $count ->
        [one] consumer { $name } missed { $count } committed record
       *[other] consumer { $name } missed { $count } committed records
    }
verdict-read-and-gone =
    { $count ->
        [one] { $count } record was read by a consumer and is no longer in the log
       *[other] { $count } records were read by a consumer and are no longer in the log
    }
verdict-writes-well = Writes were not interrupted.
verdict-writes-untested = Writes were not tested.
verdict-reads-well = Reads were not interrupted.
verdict-reads-wait = Consumers wait for records that are still on their way.
verdict-reads-caught-up = No outage kept consumers from records that were already committed.
verdict-reads-untested = Reads were not tested: there is no consumer.
# $keys, $consequence
verdict-not-simulated = Highwater doesn't simulate { $keys }: { $consequence }.
verdict-unfinished = The run ends in the middle of a failure: { $states }.
verdict-unrecovered = The run ends in the middle of a failure: not everything has recovered yet.
# $nodes, $count
verdict-is-down =
    { $count ->
        [one] { $nodes } is down
       *[other] { $nodes } are down
    }
# $nodes, $count
verdict-is-paused =
    { $count ->
        [one] { $nodes } is paused
       *[other] { $nodes } are paused
    }
verdict-throttled = a throttle keeps a replica behind
verdict-needs-election = a partition still has no leader, and an unclean election can lose records
verdict-minimum-too-high = a partition has fewer replicas than min.insync.replicas
verdict-run-on = To see how it ends, run on with { $lines }.
verdict-repair-and-run-on = To repair it and run on, write { $lines }.
verdict-repair-at-a-risk = To repair everything at once and run on, write { $lines }. That can lose the records that are at risk.
# $count, $longest
verdict-late =
    { $count ->
        [one] { $count } record acknowledged late, after { $longest }
       *[other] { $count } records acknowledged late, after up to { $longest }
    }
verdict-kept = { $count } of Kafka's replication guarantees held.
# $guarantee, $times
verdict-broken = Kafka guarantee violated: { $guarantee } ({ $times }).
# $guarantee, $times
verdict-not-promised = Not guaranteed by Kafka here, and violated: { $guarantee } ({ $times }).
# $times
verdict-weak-acks = With acks=0 or acks=1, Kafka doesn't guarantee that acknowledged records are kept. Lost here: { $times }.
verdict-without-idempotence = Without idempotence, Kafka doesn't guarantee that records are written once and in order. Affected here: { $times }.
verdict-of-records =
    { $count ->
        [one] { $count } record
       *[other] { $count } records
    }
verdict-of-times =
    { $count ->
        [one] { $count } time
       *[other] { $count } times
    }
verdict-first-at = , first at { $time }
verdict-list = ,{ " " }
verdict-without-groups = a real consumer group can share its partitions differently, or forget its offsets
verdict-without-roles = if a real broker is also a controller, both fail together and the controllers can lose their majority
verdict-without-transactions = a real transaction can stay prepared until another system decides it
verdict-without-retention = a real cluster can compact its logs, or move old records elsewhere
verdict-without-limits = a real cluster can refuse large records, or get stuck on them
verdict-without-formats = a real cluster can follow the rules of an older version
verdict-without-partitioner = a real producer can send records to other partitions
verdict-roll = Rolling restart
# $brokers, $time, $length, $count
verdict-roll-back =
    { $count ->
        [one] { $brokers } was restarted at { $time } and was back in sync after { $length }.
       *[other] { $brokers } were restarted at { $time } and were back in sync after { $length }.
    }
# $brokers, $time, $count
verdict-roll-not-back =
    { $count ->
        [one] { $brokers } was restarted at { $time } and was not back in sync when the run ended.
       *[other] { $brokers } were restarted at { $time } and were not back in sync when the run ended.
    }
# $length, $partitions
verdict-roll-stopped = Writes with acks=all stopped for { $length }: { $partitions }.
verdict-roll-calm = Writes with acks=all continued.
# $partitions, $count
verdict-roll-more = { $partitions } and { $count } more
# $brokers, $count
verdict-roll-waiting =
    { $count ->
        [one] { $brokers } was not restarted before the run ended.
       *[other] { $brokers } were not restarted before the run ended.
    }
verdict-for-so-long = for { $length }
verdict-for-the-last = for the last { $length }
# $count, $all
verdict-some-partitions = { $count } of { $all } partitions
verdict-for-twice = twice, for { $length } in all

## Summary of a run in the terminal

summary-advise = To find settings that prevent this, run: { $command }
summary-expectations = Expectations
summary-held = held
summary-failed = failed
# $line, $expectation
summary-expected = line { $line }: { $expectation }
# $line, $expectation, $found
summary-unmet = line { $line }: { $expectation }, but it was { $found }
# $name, $acks
summary-producer = Producer { $name } (acks={ $acks })
# $count, $topic
summary-sent =
    { $count ->
        [one] { $count } record sent to { $topic }
       *[other] { $count } records sent to { $topic }
    }
# $sent, $answers
summary-answered = { $sent }: { $answers }
# $count, $what
summary-of = { $count } { $what }
summary-errors = Errors: { $errors }
# $producer, $values, $count
summary-duplicated =
    { $count ->
        [one] Duplicated record of { $producer }: number { $values }
       *[other] Duplicated records of { $producer }: numbers { $values }
    }
# $half, $most, $nearly-all, $all
summary-latency = Latency: p50 { $half }, p95 { $most }, p99 { $nearly-all }, max { $all }
summary-consumers = Consumers
# $consumer, $position, $partition, $behind
summary-position = { $consumer } at { $position } in { $partition }, { $behind } behind
# $position, $count
summary-uncommitted = { $position }; { $count } more above the high watermark
# $length, $seed
summary-simulated = Simulated { $length } (seed { $seed })
summary-partitions = Partitions at the end
summary-partitions-at = Partitions at { $time }
summary-leader = leader { $id }
summary-no-leader = no leader
summary-leader-epoch = leader epoch { $epoch }
summary-isr = ISR { $ids }
summary-elr = ELR { $ids }
summary-log-end = log end { $offset }
summary-high-watermark = high watermark { $offset }
summary-recovering = recovering after an unclean election
summary-leaderless = no working leader for { $length }
summary-stalled = no progress for acks=all for { $length }
summary-writes-stopped = writes stopped for { $length }
# $count, $names, $state
summary-partition-group =
    { $count ->
        [one] { $count } partition ({ $names }): { $state }
       *[other] { $count } partitions ({ $names }): { $state }
    }
summary-all-in-sync = all replicas in sync
summary-isr-reduced = some replicas out of sync
summary-no-working-leader = no working leader
summary-group-lost =
    { $count ->
        [one] { $count } record lost
       *[other] { $count } records lost
    }
summary-group-at-risk =
    { $count ->
        [one] { $count } record at risk
       *[other] { $count } records at risk
    }
summary-grouped = Times are the longest in each group. --all-partitions lists each partition.
summary-other-groups = ... and { $count } more
# $name, $behind
summary-one-consumer = { $name }: { $behind } behind
# $count, $names, $behind
summary-consumer-group = { $count } consumers ({ $names }): at most { $behind } behind
summary-group-missed =
    { $count ->
        [one] missed up to { $count } record
       *[other] missed up to { $count } records
    }
summary-reads-stopped = reads of a partition stopped for up to { $length }
summary-like-it = { " " }[and { $count } like it]
summary-more-grouped = ... and { $count } more events (--all-partitions lists more, --json has all)
summary-metrics = Metrics that changed
# $changes, $most, $last
summary-many-values = { $changes } changes, at most { $most }, { $last } at the end
summary-no-value = nothing (down)
summary-timeline = Timeline
summary-cause = { " " } ({ $cause })
summary-more = ... and { $count } more events (--json has all)
summary-facts = Events (number, time, node, what, because of)

## Consumer groups: the verdict

# $group, $count
account-skipped =
    { $count ->
        [one] group { $group } skipped { $count } record
       *[other] group { $group } skipped { $count } records
    }
# $group, $count
account-repeated =
    { $count ->
        [one] group { $group } processed { $count } record again
       *[other] group { $group } processed { $count } records again
    }
# $group, $count
account-gone =
    { $count ->
        [one] group { $group } processed { $count } record that no longer exists
       *[other] group { $group } processed { $count } records that no longer exist
    }
account-never-works = group { $group } can never work in this cluster
account-never-read = group { $group } never began to read
# $group, $member, $error
account-member-failed = consumer { $member } of group { $group } stopped reading with { $error }
# $group, $length
account-idle = group { $group } stalled { $length }
# $group, $partitions, $length
account-idle-in = group { $group } stalled on { $partitions } { $length }
# $group, $partition, $from, $to
account-went-back = the committed offset of group { $group } in { $partition } went back from { $from } to { $to }
# $group, $partition, $from
account-vanished = group { $group } lost its committed offset in { $partition }, which was { $from }
# $group, $length
account-stuck = commits of group { $group } were stuck { $length }
# $group, $partition, $committed, $end
account-beyond-end = the committed offset of group { $group } in { $partition } is { $committed }, beyond the log end ({ $end })
# $statement, $count
account-more-groups =
    { $count ->
        [one] { $statement }; { $count } more group was affected
       *[other] { $statement }; { $count } more groups were affected
    }

## Consumer groups: what is explained

# $group, $partition, $count, $offsets
account-skipped-in =
    { $count ->
        [one] group { $group } skipped { $count } record in { $partition }: offset { $offsets }
       *[other] group { $group } skipped { $count } records in { $partition }: offsets { $offsets }
    }
# $group, $partition, $count, $offsets
account-repeated-in =
    { $count ->
        [one] group { $group } processed { $count } record in { $partition } again: offset { $offsets }
       *[other] group { $group } processed { $count } records in { $partition } again: offsets { $offsets }
    }
# $group, $partition, $count, $offsets
account-gone-in =
    { $count ->
        [one] group { $group } processed { $count } record that { $partition } no longer has: offset { $offsets }
       *[other] group { $group } processed { $count } records that { $partition } no longer has: offsets { $offsets }
    }
# $group, $partition, $length
account-stopped = group { $group } stalled on { $partition } for { $length }
# $group, $partition, $length, $outages
account-stopped-often = group { $group } stalled on { $partition } { $outages } times in a row, for { $length } in all
# $group, $partition, $offset, $length
account-stuck-at = the committed offset of group { $group } in { $partition } was stuck at { $offset } for { $length }
# $group, $partition, $length
account-no-commit = group { $group } had no committed offset in { $partition } for { $length }, although it had processed records
# $group, $partition, $count
account-behind-in =
    { $count ->
        [one] { $count } record of { $partition } waited long for group { $group }
       *[other] { $count } records of { $partition } waited long for group { $group }
    }
# $consumer, $partition, $count
account-lagging-in =
    { $count ->
        [one] { $count } record of { $partition } waited long for { $consumer }
       *[other] { $count } records of { $partition } waited long for { $consumer }
    }

## Consumer groups: reasons

# $node, $library
account-client = { $node } ({ $library })
# $node, $partition, $from, $to
account-commits-lost = { $node } became the coordinator. Its replica of { $partition } lacked the last commits, so it had { $to } as the committed offset instead of { $from }.
# $node, $partition
account-all-commits-lost = { $node } became the coordinator. Its replica of { $partition } had none of these commits.
# $node, $error
account-commit-failed = A commit of { $node } failed with { $error }.
# $node, $key, $timeout
account-session-timed-out = The coordinator removed { $node } after { $key } ({ $timeout }) without a heartbeat.
# $node, $timeout
account-missed-rebalance = The coordinator removed { $node } from the group. It had not taken part in a rebalance within max.poll.interval.ms ({ $timeout }).
account-instance-taken = Another consumer joined with the group.instance.id of { $node }, and took its place. Each member needs its own id.
account-instance-in-use = The group.instance.id of { $node } was still in use. With group.protocol=consumer, an id is free only after its member has closed or its session has expired.
# $node, $timeout, $records
account-poll-timed-out = { $node } left the group, after max.poll.interval.ms ({ $timeout }) without a poll. A poll returns up to max.poll.records ({ $records }).
account-rebalancing = The group was rebalancing from { $since } on.
# $since, $until
account-rebalanced = The group was rebalancing from { $since } to { $until }.
# $node, $length
account-slow-processing = { $node } takes { $length } for each record.
# $node, $interval
account-commits-at-intervals = { $node } commits its offsets automatically, at most once in auto.commit.interval.ms ({ $interval }).
account-commits-after-poll = { $node } commits its offsets only after it has processed all records of a poll.
account-commits-on-request = { $node } commits its offsets only when the script says so.
account-commits-first = { $node } commits a record's offset before it processes the record.
account-commits-in-background = { $node } commits offsets by a timer, also those of records that the application still works on.
# $node, $offset
account-resumed = { $node } continued at the group's committed offset, { $offset }.
# $node, $offset, $earlier
account-resumed-below = { $node } continued at the group's committed offset, { $offset }, although { $earlier } had got further.
# $node, $offset
account-resumed-below-itself = { $node } continued at the group's committed offset, { $offset }, although it had got further before.
# $node, $successor
account-worked-on = { $node } went on processing the partition, although the group had given it to { $successor }.
# $node, $offset, $policy
account-no-offset = The group had no committed offset, and auto.offset.reset is { $policy }. So { $node } started at offset { $offset }.
account-no-offset-fails = The group had no committed offset, and auto.offset.reset is none. So { $node } had nowhere to start.
# $node, $from, $to, $policy
account-reset = Offset { $from } was not in the log, and auto.offset.reset is { $policy }. So { $node } went to offset { $to }.
# $node, $from, $to
account-reset-to-start = Offset { $from } was not in the log. So { $node } went to its start, offset { $to }, as this library always does.
# $node, $end
account-shorter-log = { $node } became leader with a log that ended at offset { $end }, without records that the group has read.
account-not-in-any-log = No replica that can still become leader has those records.
account-without-epoch = { $node } couldn't notice that the log had changed below the committed offset: that offset has no leader epoch, or its library ignores it.
account-unchecked = { $node } doesn't check leader epochs, so it couldn't notice that the log had changed below its position.

## Consumer groups: the line of each

# $group, $count, $sums
account-sums =
    { $count ->
        [one] { $group } ({ $count } member): { $sums }
       *[other] { $group } ({ $count } members): { $sums }
    }
account-sum-processed = { $count } processed
account-sum-skipped = { $count } skipped
account-sum-repeated = { $count } repeated
account-sum-gone = { $count } no longer in the log
account-sum-idle = stalled for { $length }
account-sum-stuck = committed offset stuck for { $length }
account-sum-failed = stopped with { $error }
account-sum-lag = lag { $count }
account-sum-committed-lag = lag { $count } by its committed offsets
account-sum-stuck-in-all = committed offset stuck for { $length } in all
account-sum-no-offset = no committed offset
# $group, $partition, $offset, $times
account-in-loop = group { $group } is stuck in a loop: it never commits past offset { $offset } of { $partition }, and has started over there { $times } times

## Errors of Kafka: what they mean, and what clients do

error-log-truncation = The log was truncated below the consumer's position, and the consumer has no reset policy. The application must choose where to continue.
error-unknown-server-error = The broker failed unexpectedly while it handled the request.
error-none = No error.
error-offset-out-of-range = The leader's log has no such offset, for example after a truncation. The consumer continues where auto.offset.reset says.
error-unknown-topic-or-partition = The broker has no such partition, or doesn't know of it yet. Clients refresh their metadata and try again.
error-leader-not-available = The partition has no leader at the moment. Clients wait and try again.
error-not-leader-or-follower = The broker is not the leader of the partition, usually because another one was elected. Clients refresh their metadata and ask the new leader.
error-request-timed-out = No response came in time. A write may still have succeeded, so a retry can write it twice unless the producer is idempotent.
error-stale-controller-epoch = The request came from a controller that has been replaced.
error-network-exception = The connection broke before the response came. A write may still have succeeded.
error-not-enough-replicas = Fewer replicas are in sync than min.insync.replicas, so the leader refuses writes with acks=all. Nothing was written. Unless retries is 0, the producer tries again.
error-not-enough-replicas-after-append = The leader wrote the records, but then fewer replicas were in sync than min.insync.replicas. The records can stay, so a retry can write them twice unless the producer is idempotent.
error-invalid-required-acks = acks must be 0, 1 or all.
error-invalid-partitions = The number of partitions is not allowed.
error-invalid-replication-factor = There are fewer active brokers than the topic needs replicas.
error-invalid-replica-assignment = The assignment names a broker that doesn't exist, or one of them twice.
error-invalid-config = A setting has a value that is not allowed.
error-not-controller = The broker is no longer the controller. The sender looks for the new one.
error-invalid-request = The request contradicts itself or the state of the cluster.
error-out-of-order-sequence-number = The leader lacks records that this idempotent producer sent earlier, usually because they were lost. The producer can't continue without a gap.
error-duplicate-sequence-number = The leader already has these records of the idempotent producer. The producer counts them as written.
error-invalid-producer-epoch = The producer's epoch is out of date: a newer instance has taken over, or its transaction has timed out.
error-operation-not-attempted = Another part of the same request failed, so this part was not tried.
error-kafka-storage-error = The disk with this replica has failed. Clients refresh their metadata and go to the new leader.
error-unknown-producer-id = The leader no longer has any records of this idempotent producer.
error-fenced-leader-epoch = There has been an election that the sender doesn't know of. It refreshes its metadata and tries again.
error-unknown-leader-epoch = The sender knows of an election that the broker doesn't know of yet. It tries again.
error-stale-broker-epoch = The broker has registered again since it sent the request.
error-offset-not-available = The new leader doesn't know yet which records are committed. Consumers try again.
error-preferred-leader-not-available = The preferred leader is not in sync or not running, so it can't lead.
error-eligible-leaders-not-available = No running replica can become leader.
error-election-not-needed = The partition already has the leader that was asked for.
error-no-reassignment-in-progress = There is no reassignment to cancel.
error-invalid-update-version = The partition has changed since the leader read its state. The leader proposes its ISR change again.
error-unknown-topic-id = The broker doesn't know the topic yet, or the topic was deleted.
error-duplicate-broker-registration = A broker with this id is still registered, because the session of its earlier process has not expired. The broker keeps trying.
error-broker-id-not-registered = The controller doesn't know the broker, which must register again.
error-ineligible-replica = The leader wants to add a replica to the ISR that is fenced or shutting down. It tries again later.
error-new-leader-elected = The change made another broker the leader, so the sender no longer leads.
error-producer-crashed = The producer crashed before the record had a response. Records in its buffer are gone; those already sent may be in the log.
error-no-offset-for-partition = The group has no committed offset, and the consumer has no reset policy. The application must choose where to start.
error-coordinator-load-in-progress = The new coordinator is still reading its partition of __consumer_offsets. The consumer tries again.
error-coordinator-not-available = The group's partition of __consumer_offsets has no leader, or too few replicas in sync. The consumer looks for its coordinator again.
error-not-coordinator = The broker no longer leads the group's partition of __consumer_offsets. The consumer looks for its coordinator again.
error-illegal-generation = The group has rebalanced without this member. It gives up its partitions and joins again.
error-inconsistent-group-protocol = The members of the group have no assignor in common.
error-invalid-session-timeout = The member's `session.timeout.ms` is outside the range that the broker allows.
error-member-id-required = The coordinator has given a new member its id. The member joins again with that id.
error-topic-already-exists = A topic of this name exists already.
error-unknown-member-id = The consumer isn't a member of the group any more, for example after a timeout. It gives up its partitions and joins again.
error-rebalance-in-progress = The group is rebalancing. The member joins again at its next poll.
error-fenced-member-epoch = The member claims partitions that the coordinator has given to others. It gives them up and joins again.
error-fenced-instance-id = Another consumer has joined with this group.instance.id. This one stops.
error-unreleased-instance-id = A member still has this group.instance.id. The new consumer stops.
error-non-empty-group = A group that has members can't be deleted.
error-invalid-topic-exception = The topic's name isn't allowed, or collides with another.
error-policy-violation = The cluster doesn't allow this change, for example because of a limit.
error-stale-member-epoch = The member commits an offset for a partition that is no longer its own. The commit fails.
error-group-id-not-found = The coordinator has no such group any more. A member with the consumer protocol fails, and doesn't join again.
error-no-transaction = The application sent a record outside of a transaction. Java's producer throws IllegalStateException.
error-invalid-transaction-timeout = The producer's transaction.timeout.ms is above the brokers' transaction.max.timeout.ms, so it can't start.
error-illegal-state = A commit or abort has timed out. Every other call fails until the application repeats it.
error-fatal = An earlier error was fatal. The application needs a new producer.
error-message-too-large = A record or batch is above a size limit. The producer has `max.request.size`, and the topic has `max.message.bytes`.
error-record-list-too-large = A batch is larger than `segment.bytes`.
error-invalid-timestamp = A record's timestamp is too far from the broker's clock.
error-invalid-record = A record is malformed, or has no key in a compacted topic.
error-transaction-aborted = The record's transaction was aborted before the record was sent.
error-invalid-txn-state = The request doesn't fit the state of the transaction, for example a commit after a timeout. After such a commit the producer can't go on.
error-invalid-producer-id-mapping = The coordinator doesn't know this producer id for the transactional id. Since 4.0, Java's producer can't go on.
error-concurrent-transactions = The last transaction still lacks a marker. The producer tries again.
error-transaction-coordinator-fenced = A newer coordinator has written a marker for this producer, so the older one's is refused.
error-unstable-offset-commit = An open transaction has offsets for this group. The member asks again until that transaction has ended.
error-producer-fenced = Another producer has taken over the transactional id, or the transaction has timed out. This producer can't go on.

## Guarantees of Kafka: names

guarantee-i1-name = one leader per epoch
guarantee-i2-name = growing epochs
guarantee-i3-name = ordered epochs
guarantee-i4-name = log matching
guarantee-i5-name = replica agreement
guarantee-i6-name = high watermark in bounds
guarantee-i7-name = high watermark never falls
guarantee-i8-name = leader completeness
guarantee-i9-name = candidate completeness
guarantee-i10-name = whole-ISR acknowledgement
guarantee-i11-name = acks=all durability
guarantee-i12-name = acks=0 and 1 durability
guarantee-i13-name = failed means absent
guarantee-i14-name = committed reads
guarantee-i15-name = lasting reads
guarantee-i16-name = valid leader and ISR
guarantee-i17-name = ELR apart from ISR
guarantee-i18-name = minimum ISR
guarantee-i19-name = quorum overlap
guarantee-i20-name = single ISR proposal
guarantee-i21-name = epoch-checked appends
guarantee-i22-name = idempotence
guarantee-i23-name = leader availability
guarantee-i24-name = whole-ISR commits
guarantee-i25-name = controller quorum

## Guarantees of Kafka: what they say

guarantee-i1 = each leader epoch has one leader
guarantee-i2 = epochs never go back
guarantee-i3 = epochs never decrease along a log
guarantee-i4 = records with the same offset and epoch are the same
guarantee-i5 = replicas agree below their high watermarks
guarantee-i6 = the high watermark lies within the log
guarantee-i7 = a leader's high watermark never falls
guarantee-i8 = every elected leader has all committed records
guarantee-i9 = every replica that can be elected has all committed records
guarantee-i10 = with acks=all, records are acknowledged once every in-sync replica has them
guarantee-i11 = records acknowledged with acks=all are never lost
guarantee-i12 = records acknowledged with acks=0 or acks=1 are never lost
guarantee-i13 = failed records are not in the log
guarantee-i14 = consumers read only below the high watermark
guarantee-i15 = records that a consumer has read are never lost
guarantee-i16 = the leader and the ISR are assigned replicas on active brokers
guarantee-i17 = the ELR holds only replicas outside the ISR
guarantee-i18 = nothing is committed below min.insync.replicas
guarantee-i19 = a leader waits for every replica that could replace it
guarantee-i20 = a leader proposes one ISR change at a time
guarantee-i21 = followers append only in their leader's epoch
guarantee-i22 = records of idempotent producers are there once and in order
guarantee-i23 = a replica that can become leader is elected
guarantee-i24 = nothing is committed before every ISR member has it
guarantee-i25 = of several controllers, one is active in each epoch, with all committed metadata
guarantee-i26 = a group's commit that was acknowledged is kept
guarantee-i27 = a group that commits after processing skips no record
guarantee-i28-name = Atomic transactions
guarantee-i28 = a committed transaction becomes visible as a whole, and an aborted one never does (Kafka 4.0 to 4.2)
guarantee-i29-name = Exactly once
guarantee-i29 = each input is in the output once if its offset is committed in the same transaction (Kafka 4.0 to 4.2)

## Transactions, outputs and order

# $name, $count
txn-hidden =
    { $count ->
        [one] { $count } committed record of producer { $name } is hidden by an abort marker
       *[other] { $count } committed records of producer { $name } are hidden by an abort marker
    }
# $name, $count
txn-exposed =
    { $count ->
        [one] { $count } record that producer { $name } didn't commit is visible as committed
       *[other] { $count } records that producer { $name } didn't commit are visible as committed
    }
# $name, $count
txn-hanging =
    { $count ->
        [one] a transaction of producer { $name } hangs, with { $count } record
       *[other] a transaction of producer { $name } hangs, with { $count } records
    }
# $name, $count
txn-aborted =
    { $count ->
        [one] { $count } acknowledged record of producer { $name } is in a failed transaction, which ends in an abort
       *[other] { $count } acknowledged records of producer { $name } are in a failed transaction, which ends in an abort
    }
# $name, $count
txn-read-aborted =
    { $count ->
        [one] a consumer read { $count } aborted record of producer { $name }
       *[other] consumers read { $count } aborted records of producer { $name }
    }
# $name, $count
txn-reordered =
    { $count ->
        [one] { $count } record of producer { $name } is in the log after a later one
       *[other] { $count } records of producer { $name } are in the log after later ones
    }
# $name, $count
txn-unwritten =
    { $count ->
        [one] { $count } processed input of group { $name } is missing from its output
       *[other] { $count } processed inputs of group { $name } are missing from its output
    }
# $name, $count
txn-written-again =
    { $count ->
        [one] { $count } input of group { $name } is in its output more than once
       *[other] { $count } inputs of group { $name } are in its output more than once
    }
# $name, $count
txn-out-of-order =
    { $count ->
        [one] group { $name } processed { $count } record after a later one
       *[other] group { $name } processed { $count } records after later ones
    }
txn-stopped = producer { $name } got a fatal error, and stopped
# $name, $error
txn-stopped-with = producer { $name } got { $error }, and stopped
# $name, $count
txn-exactly-once =
    { $count ->
        [one] group { $name } wrote { $count } input to its output exactly once
       *[other] group { $name } wrote each of { $count } inputs to its output exactly once
    }
# $said, $count
txn-although = { $said }, although it processed { $count } of them again
# $partition, $said
txn-within = in { $partition }, { $said }
# $committed, $begun
txn-sum = transactions: { $committed } of { $begun } committed
# $written, $again, $missing
txn-sum-output = { $written } in the output ({ $again } more than once, { $missing } missing)
# $node, $partition
txn-state-lost = { $node } became the coordinator, without the newest records of { $partition }.
txn-marker-lost = { $node } became leader with the transaction's records, but without its marker.
# $setting, $libraries
txn-borrowed = For { $setting }, this result rests on the Java client's behaviour. It wasn't checked against { $libraries }.
# $name, $call, $time
txn-call-timed-out = producer { $name } got a TimeoutException from { $call } at { $time } (max.block.ms)
# $clause, $time
txn-committed-anyway = { $clause }, and the transaction was committed all the same, at { $time }
# $name, $time
txn-commit-waits = the commit that producer { $name } began at { $time } had not ended when the run did
txn-stops-at-gap = The leader lacked records that had been acknowledged. For { $library } that is fatal: every later send fails.
txn-poll-dropped = The producer was fenced. Spring went on with a new one, and didn't seek back to the inputs of that poll.
txn-per-poll = The member waits for a transaction's commit after each poll (max.poll.records={ $records }).
txn-unstable = Here { $library } doesn't wait for offsets in an open transaction (KIP-447), so a new member can start before them.
txn-unfenced = The library { $library } sends a transaction's offsets without the member's generation (KIP-447), so a member that was replaced can still commit.
txn-unfiltered = The library { $library } hands aborted records and markers to the application, even with read_committed.
# $partition, $node
txn-marker-skipped = { $partition } had no leader. The coordinator, { $node }, took it for deleted and skipped its marker, as Kafka 4.3 and 4.4 do (KAFKA-20734).
txn-no-marker-comes = The coordinator has no such transaction open, so no timeout ends it, and no marker comes.
txn-next-committed = The producer's next marker in that partition was a commit, and it decided these records too.
txn-next-aborted = The producer's next marker in that partition was an abort, and it decided these records too.
txn-late-commit = A late commit of an earlier transaction reached the coordinator. Both had the same producer epoch, so it committed this one.
txn-late-abort = A late abort of an earlier transaction reached the coordinator. Both had the same producer epoch, so it aborted this one.
txn-late-write = The leader appended the records, after their transaction had ended.
txn-timed-out = The coordinator aborted the transaction, when it had been open for longer than transaction.timeout.ms ({ $timeout }). That raises the producer's epoch, so the transaction's later writes and its commit are refused.
txn-taken-over = Another process claimed the transactional.id. That fences the old producer, and aborts its transaction if one is open.
# $node, $error
txn-failed = { $node } got { $error }, and could not go on with its transaction.
txn-reads-uncommitted = With isolation.level=read_uncommitted, a consumer gets every record, whatever becomes of its transaction.
txn-no-rewind = A transaction was aborted. An abort doesn't move the consumer back, and the application didn't either, so its next commit went past those inputs.
txn-offsets-apart = The group writes its output and commits its offsets in two steps, so one can succeed without the other.
# $node, $count
txn-overtaken = { $node } had to send a batch again, and a later one got into the log first. Without idempotence, and with up to { $count } requests in flight, nothing keeps their order.
# $node, $partition, $offset
txn-ev-passed-over = { $node } passes markers or aborted records in { $partition }, up to offset { $offset }
# $node, $partition
txn-ev-loaded = { $node } loads { $partition }, and coordinates its transactions
# $id, $state, $epoch
txn-ev-changed = transactional id { $id } is now { $state }, with producer epoch { $epoch }
# $node, $id
txn-ev-timed-out = { $node } aborts the transaction of { $id }, which has timed out
# $node, $id
txn-ev-fenced = { $node } aborts the transaction of { $id }, because another producer takes over
# $node, $id, $partition
txn-ev-skipped = { $node } skips the marker of { $id } for { $partition }, which has no leader
# $node, $epoch
txn-ev-initialized = { $node } gets producer epoch { $epoch }, and may begin transactions
txn-ev-began = { $node } opens a transaction
txn-ev-committed = the commit of { $node } succeeds
txn-ev-aborted = { $node } has aborted its transaction
txn-ev-not-committed = the transaction of { $node } ends without a commit
txn-ev-unknown = { $node } never learns whether its commit succeeded
# $node, $error
txn-ev-fatal = { $node } gets { $error }, and can't go on
# $node, $error
txn-ev-replaced = { $node } gets { $error }, and goes on with a new producer
# $node, $error, $call
txn-ev-call-failed = { $node } gets { $error } from { $call }
# $node, $error
txn-ev-failed = { $node } gets { $error }, and has to abort its transaction

## Charts: actions

chart-crash = { $node } crashed
chart-power-loss = { $node } lost power
chart-stop = { $node } shut down
chart-commit = { $node } was told to commit its offsets
chart-begin-transaction = { $node } began a transaction
chart-commit-transaction = { $node } was told to commit its transaction
chart-abort-transaction = { $node } was told to abort its transaction
chart-start = { $node } started
chart-restart = { $node } restarted
chart-pause = { $node } paused
chart-resume = { $node } resumed
chart-wipe = { $node } got empty disks
chart-delete-shutdown-file = { $node } lost its clean-shutdown file
chart-lose-tail = { $node } lost the end of a log
# $node, $dir
chart-fail = disk { $dir } of { $node } failed
# $node, $dir
chart-replace = disk { $dir } of { $node } was replaced
chart-cut = link { $link } was cut
chart-heal = link { $link } was healed
chart-heal-all = all links were healed
# $link, $latency
chart-slow = link { $link } slowed to { $latency }
# $node, $latency
chart-slow-disk = disk of { $node } slowed to { $latency }
chart-usual-disk = disk of { $node } was healed
chart-fill-disk = disk of { $node } was filled
chart-free-disk = disk of { $node } got room
# $node, $factor
chart-slow-broker = { $node } slowed down ×{ $factor }
chart-usual-pace = { $node } was healed
# $node, $time
chart-slow-consumer = { $node } slowed down to { $time } per record
chart-elect-preferred = preferred leaders were requested
chart-elect-unclean = an unclean election was requested
chart-set = { $setting } was set
# $producer, $count
chart-produce =
    { $count ->
        [one] { $producer } sent { $count } record
       *[other] { $producer } sent { $count } records
    }
# $producer, $rate
chart-rate = { $producer } changed to { $rate } records/s
chart-reassign = { $partition } was reassigned
chart-create = topic { $topic } was created
chart-delete-topic = topic { $topic } was deleted
chart-grow = topic { $topic } got more partitions
chart-name-crash = crash { $what }
chart-name-power = power off { $what }
chart-name-stop = stop { $what }
chart-name-start = start { $what }
chart-name-restart = restart { $what }
chart-name-pause = pause { $what }
chart-name-resume = resume { $what }
chart-name-wipe = wipe { $what }
chart-name-damage = damage { $what }
chart-name-fail = fail disk { $what }
chart-name-replace = new disk { $what }
chart-name-fill = fill disk { $what }
chart-name-free = free disk { $what }
chart-name-cut = cut { $what }
chart-name-heal = heal { $what }
chart-name-slow = slow { $what }
# $name, $length
chart-name-every = { $name } every { $length }
chart-name-leader = leader
chart-name-follower = follower
chart-name-coordinator = coordinator
chart-name-set = set { $what }
chart-name-rate = rate { $what }
chart-name-move = move { $what }
chart-name-create = create { $what }
chart-name-delete = delete { $what }
chart-name-grow = grow { $what }
chart-name-commit = commit { $what }
chart-controller = controller
chart-everyone = all
chart-default = default
# $ids, $count
chart-named-brokers =
    { $count ->
        [one] broker { $ids }
       *[other] brokers { $ids }
    }
# $names, $count
chart-named-racks =
    { $count ->
        [one] rack { $names }
       *[other] racks { $names }
    }
# $time, $what
chart-happens-at = At { $time }, { $what }.
# $what, $count
chart-and-more = { $what } and { $count } more
# $name, $text
chart-says = { $name }: { $text }
# $one, $other
chart-listed = { $one }, { $other }
# $what, $start, $end
chart-during = { $what } ({ $start } – { $end })

## Charts: panels

chart-election = election
chart-leaders = Leader of each partition
chart-leaders-more = { $count } more partitions not shown
chart-leader-count = Partitions led
chart-isr-title = In-sync replicas
# $count, $all
chart-isr-value = { $count } of { $all }
chart-minimum = minimum { $count }
chart-isr-empty = empty
# $isr, $time
chart-isr-at = { $isr } at { $time }
chart-below-minimum = below the minimum of { $count }
    .short = too few in sync
chart-offsets-title = Committed offset
chart-offsets-title-both = Committed offsets
chart-writes-title = Writes
# $count, $all
chart-writes-value = { $count } of { $all } partitions take them
chart-takes-writes = writes
chart-no-writes-up-to = no writes for up to { $length }
    .short = no writes
    .shorter = stopped
# $topic, $count
chart-whole-topic = { $topic }, all { $count }
chart-topic-heading = topic { $name }
chart-readers-title = Who reads
chart-members-join = members join
chart-member-down = { $name } is down, still has it
    .short = { $name } is down
    .shorter = down
chart-member-paused = { $name } is paused, still has it
    .short = { $name } is paused
    .shorter = paused
chart-coordinator-lane = coordinator
chart-transactions-title = Transactions
chart-open-for = open for { $length }
    .short = open
chart-ends-committed = commit
chart-ends-aborted = abort
chart-is-active = { $id } is active
chart-lane-in-sync = in sync
chart-lane-out = out
chart-cut-in-sync = cut, still in the ISR
    .short = cut, in the ISR
    .shorter = cut
chart-lane-deposed = demoted, still acts as leader
    .short = acts as leader
    .shorter = old leader
chart-lane-eligible = eligible to lead
chart-lane-adding = new replica
chart-lane-removing = to be removed
chart-line-written = written
chart-line-position = position
chart-line-commit = group's commit
chart-line-of-partition = the partition's
chart-line-of-partition-remark = (high watermark)
chart-line-of-group = group { $name }'s
    .short = { $name }'s
    .shorter = the group's
chart-line-stable = last stable
chart-line-start = log start
# $broker, $offset
chart-stays-at = { $broker } stays at { $offset }
chart-held-member = waits for a silent member
    .short = silent member
chart-held-pace = slow processing
chart-held-size = records too large
chart-held-throttle = throttled
chart-held-cut = link cut
chart-held-minimum = too few replicas
# $client, $brokers
chart-held-client = { $client } waits for { $brokers }
    .short = waits for { $brokers }
chart-held-nodes = waits for { $brokers }
chart-held-leader = no working leader
    .short = no leader
chart-refuses-writes = below the minimum: refuses acks=all
    .short = refuses acks=all
    .shorter = too few in sync
# $offset, $broker
chart-falls-unaware = falls to { $offset }, the last that { $broker } knew as follower
    .short = falls: the new leader knew less
# $offset, $broker
chart-falls-checkpoint = falls to { $offset }, the last that { $broker } knew after its restart
    .short = falls: the leader restarted
# $offset, $broker
chart-falls-shorter = falls to { $offset }: { $broker } leads, and lacks the rest
    .short = falls: the leader lacks records
# $offset, $broker
chart-falls-restarted = falls to { $offset }: { $broker } restarted with a shorter log
    .short = falls: the leader lost records
# $offset, $broker
chart-falls-unclean = falls to { $offset }: unclean election of { $broker }
    .short = falls: unclean election
chart-commits-late = commits are late
chart-commits-wait = commits wait for { $brokers }
    .short = commits wait
chart-cut-leader = leader, cut off from its followers
    .short = leader, cut off
    .shorter = cut off
chart-nothing-commits = nothing commits
chart-not-preferred = { $broker }, not preferred
chart-some-of-them = some: { $state }
chart-many-changes = many changes
chart-often-short = often too small
chart-many-transactions = short transactions
chart-brokers = { $count } brokers
chart-broker = broker { $id }
chart-epoch = epoch { $epoch }

## Charts: states of a replica
## A label can have shorter wordings as attributes, the longest first. The picture shows what fits.

chart-leader = leader
chart-in-sync = in the ISR
    .short = in ISR
chart-out-of-sync = out of the ISR
    .short = out of ISR
chart-catching-up = catching up
chart-down-leader = down, still leader
    .short = down leader
    .shorter = down
chart-down-in-sync = down, still in the ISR
    .short = down, in ISR
    .shorter = down
chart-down = down
chart-paused-leader = paused, still leader
    .short = paused leader
    .shorter = paused
chart-paused-in-sync = paused, still in the ISR
    .short = paused, in ISR
    .shorter = paused
chart-paused = paused
chart-starting-in-sync = starting, still in the ISR
    .short = starting
chart-starting = starting
chart-stopping = stopping
chart-fenced = fenced
chart-unregistered = not registered
chart-offline = disk failed
chart-disk-full = disk full
chart-recovers = recovers { $size }
    .short = recovers
chart-throttled = throttled to { $rate }/s
    .short = throttled
chart-mixed = { $count } changes

## Charts: ISR

chart-min-isr = min.insync.replicas
chart-no-leader = no leader

## Charts: offsets

chart-high-watermark = high watermark
chart-log-end = log end of broker { $id }
chart-position = position of { $consumer }
chart-truncated = { $count } truncated
chart-committed-short = committed
chart-leader-log-end = leader's log end
chart-read-by = read by { $consumer }
chart-mark-lost = { $count } lost
chart-mark-duplicated =
    { $count ->
        [one] { $count } duplicate
       *[other] { $count } duplicates
    }
chart-mark-twice = { $count } processed twice
chart-mark-output-twice = { $count } twice in the output
chart-mark-missed = { $count } never read
chart-mark-failed = { $count } failed
chart-mark-read-aborted = { $count } aborted, but read
chart-mark-gone = { $count } read, then gone
chart-mark-behind = { $count } read slowly
chart-mark-diverged = logs diverge
chart-mark-never-read = nothing is read
chart-mark-member-failed = consumer gives up
chart-mark-producer-failed = producer gives up
chart-mark-loop = starts over at { $offset }
chart-mark-went-back = offset falls from { $offset }
chart-mark-beyond = offset { $offset } is past the end
chart-mark-only-slow = slow
chart-mark-slow = slow writes, { $length }
chart-mark-outage-limit = outage over your limit
chart-mark-latency-limit = latency over your limit
chart-mark-lag-limit = lag over your limit
chart-mark-stuck = commits fail for { $length }
chart-mark-leaderless = no working leader for { $length }
chart-mark-unfinished = not finished
chart-mark-no-writes = no writes
chart-mark-stopped = no writes since { $time }
    .short = stopped at { $time }
chart-mark-in-all = { $harm } in all
# $harm, $count
chart-mark-share = { $harm }, { $count } here
# $harm, $length
chart-mark-time-share = { $harm }, { $length } here
chart-mark-at-risk = { $count } at risk
chart-named-controller = controller { $id }
chart-no-controller = no active controller, so no new leaders
    .short = no active controller
    .shorter = no controller
chart-named-producer = producer { $name }
chart-named-consumer = consumer { $name }
chart-no-writes = no writes for { $length }
chart-no-reads = no reads for { $length }
chart-overview = Partitions, worst first
chart-rack = rack { $name }
chart-partitions = { $count } partitions
# $partition, $count
chart-row-of = { $partition } and { $count } more
# $health, $length
chart-health-for = { $health } for { $length }
chart-other-partitions = { $count } others
chart-health-no-leader = no working leader
chart-health-stalled = replication stalled
chart-health-stuck = high watermark stuck
chart-health-waits = producer waits
chart-health-reduced = ISR reduced
chart-health-well = healthy

## Charts: consumer groups and retention
## "Committed" alone is about records. Of a group, always say "committed offset".

chart-groups-more = { $count } more not shown
chart-group = group { $name }
chart-group-offset = committed offset of { $group }
chart-offset-short = offset of { $group }
# $offset, $lag
chart-offset-and-lag = committed offset { $offset }, lag { $lag }
chart-no-offset = no committed offset
chart-mark-skipped = { $count } skipped
chart-mark-repeated = { $count } repeated
chart-coordinator = coordinator on broker { $id }
chart-coordinator-away = no coordinator, broker { $id } doesn't respond
chart-no-coordinator = no coordinator
chart-offset-commits-stall = offset commits fail
chart-member = member { $name }
# $name, $offset
chart-member-at = member { $name } at { $offset }
chart-no-member = no member
chart-rebalance = rebalance
chart-log-start = log start offset
chart-last-stable = last stable offset
chart-mark-aborted = { $count } aborted
chart-mark-hanging = { $count } hanging
chart-mark-exposed = { $count } visible without a commit
chart-mark-unwritten = { $count } not in the output
chart-mark-reordered = { $count } out of order

## Charts: producers

chart-acknowledged = acknowledged

## Further charts

graph-add = Chart
graph-remove = Remove this chart
graph-save = Save as CSV
graph-all = All charts and metrics
graph-changed = Kafka's metrics that changed
graph-unchanged = Kafka's metrics that didn't change
# $name, $time
graph-changes-at = { $name }, first at { $time }
graph-no-value = no value
graph-time = time
graph-more = { $count } more in the CSV
# $chart, $line, $lowest, $highest
graph-described = { $chart }, { $line }: from { $lowest } to { $highest }.
# $client, $bound
graph-limit = limit of { $client }: { $bound }
# $client, $bound
graph-p99-limit = p99 limit of { $client }: { $bound }
graph-latency = Write latency
graph-latency-remark = the slowest record, by when it was sent
graph-unacknowledged = { $producer }, not acknowledged
graph-delay = End-to-end delay
graph-delay-remark = from sending to reading, by when it was sent
graph-lag = Lag of groups
graph-lag-remark = high watermark less committed offset
graph-follower-lag = Lag of followers
graph-follower-lag-remark = records behind the leader
graph-records = Records a second
graph-records-remark = lost ones by when they were sent
graph-sent = sent
graph-failed = failed
graph-lost = lost
graph-outages = Outages
graph-outages-remark = each as high as it is long
graph-all-brokers = all brokers
graph-controller = controller
graph-under-replicated = Under-replicated partitions
graph-under-min-isr = Partitions below the minimum ISR
graph-at-min-isr = Partitions at the minimum ISR
graph-replicas = Replicas stored
graph-isr-shrinks = ISR shrinks by leaders
graph-isr-expands = ISR expansions
graph-failed-isr-updates = Failed changes of the ISR
graph-max-lag = Lag at a follower's last fetch
graph-sessions-lost = Expired ZooKeeper sessions
graph-idle-handlers = Idle request handlers
graph-queued-requests = Queued requests
graph-produce-queue-time = Time of writes in the queue
graph-produce-local-time = Time of writes at the leader
graph-fetch-queue-time = Time of followers' fetches in the queue
graph-offline-replicas = Offline replicas
graph-offline-dirs = Offline log directories
graph-offline = Partitions without a leader
graph-imbalance = Partitions without their preferred leader
graph-active-controller = Active controllers
graph-fenced-brokers = Fenced brokers
graph-active-brokers = Active brokers
graph-unclean-elections = Unclean elections
graph-eligible-elections = Elections from the ELR

## Charts: messages between nodes

chart-messages = { $partition }: messages between nodes
# $count, $held, $lost
chart-messages-count = { $count } messages, { $held } held back, { $lost } lost.
# $message, $from, $to, $sent, $ended
chart-sent-taken = { $message }: { $from } → { $to }, sent { $sent }, received { $ended }
# $message, $from, $to, $sent, $ended
chart-sent-lost = { $message }: { $from } → { $to }, sent { $sent }, lost { $ended }
# $message, $from, $to, $sent, $ended
chart-sent-waits = { $message }: { $from } → { $to }, sent { $sent }, not received yet
chart-held-back = held back since { $time }
chart-admin = admin
chart-leads = leader, epoch { $epoch }
chart-follows = follower, epoch { $epoch }
chart-shrinks = proposes ISR without { $replica }
chart-expands = proposes ISR with { $replica }
chart-cut-to = log truncated to { $offset }
chart-power-took = { $count } records lost
chart-log-loaded = log loaded, end { $end }
chart-diverges = logs diverge at { $offset }
chart-is-fenced = fences { $broker }
chart-is-unfenced = unfences { $broker }
chart-session-over = session of { $broker } expired
chart-registers = registers { $broker }
chart-lost-peer = disconnected from { $node }
chart-gave-up-on = no response from { $node }
chart-serves = serves
chart-process-up = starts
chart-process-down = down

## Charts: schemes side by side

chart-compared = { $partition }: records acknowledged in total, with the same failures
chart-latency = Latency
# $acknowledged, $produced
chart-acked-of = { $acknowledged } of { $produced } acknowledged
chart-lost = { $count } lost
chart-stalled = stalled { $length }

## Charts: sentences for those who cannot see the picture

chart-title = { $partition }: replicas and offsets over time
chart-nothing = nothing to show yet
# $name, $records, $p50, $p99
chart-desc-scheme = { $name }: { $records }; p50 { $p50 }, p99 { $p99 }.
# $start, $end
chart-desc-range = From { $start } to { $end }.
# $time, $leader, $epoch, $isr
chart-desc-leader = { $time }: leader { $leader }, epoch { $epoch }, ISR [{ $isr }].
# $time, $leader, $isr
chart-desc-leader-alone = { $time }: leader { $leader }, ISR [{ $isr }].
chart-desc-none = none
chart-desc-more = { $count } more changes.
chart-desc-mark = { $what }.
chart-desc-high-watermark = High watermark at the end: { $offset }.
chart-desc-log-start = Log start offset at the end: { $offset }.
chart-desc-at-end = At the end, { $what }.
# $producer, $acknowledged, $refused
chart-desc-producer = Producer { $producer }: { $acknowledged } acknowledged, { $refused } refused.

## Legend of the charts

legend-replicas-heading = Replicas
legend-leader = takes writes and serves reads
legend-in-sync = a follower that keeps up with the leader
legend-catching-up = not in the ISR, copies what it is missing
legend-out-of-sync = also called OSR; its log does not grow
legend-down-leader = the controller has not noticed yet, so nobody can write
legend-down-in-sync = the controller has not noticed yet, so acks=all waits
legend-down = the broker's process is not running
legend-paused-leader = frozen, as in a long garbage collection: nobody can write
legend-paused-in-sync = frozen: acks=all waits
legend-paused = frozen, and not in the ISR
legend-starting-in-sync = reads its log before it serves; acks=all waits
legend-starting = reads its log before it serves
legend-stopping = hands over its partitions, then stops
legend-fenced = runs, but the controller keeps it out of every ISR
legend-unregistered = runs, but its ZooKeeper session is over
legend-offline = the broker runs without this replica
legend-cut-in-sync = can't fetch from the leader, so acks=all waits
legend-cut-leader = no follower can fetch from it, so acks=all waits
legend-lane-deposed = doesn't know yet that it is no longer the leader
legend-member-away = a member that is down or paused, and still has the partition
legend-open-transaction = an open transaction
legend-harmed = records with another harm, which their label names
legend-takes-writes = writes succeed; where nobody writes, every replica is in sync
legend-mixed = more than there is room to draw
legend-actions-heading = Faults and other actions
legend-fault-line = a fault
legend-action-line = another action
legend-isr-heading = In-sync replicas (ISR)
legend-isr-line = how many replicas are in sync; in brackets, which
legend-min-isr = min.insync.replicas
legend-below-min = fewer than min.insync.replicas: acks=all writes fail, and producers retry them
legend-offsets-heading = Offsets
legend-high-watermark = high watermark (HW): all records below it are committed
legend-log-end = end of a follower's log, where it differs from the leader's
legend-removed = records removed from a log: truncated, or lost with power or disk
legend-position = where a consumer reads next
legend-position-other = another consumer
legend-leader-log-end = written: the end of the leader's log (LEO)
legend-lost = acknowledged records that are lost
legend-at-risk = acknowledged records that are at risk when the run ends
legend-failed = a write was refused or timed out
legend-controllers-heading = Controller
legend-active-controller = The active controller. It elects leaders and changes the ISR.
legend-no-controller = No controller is active: every leader and every ISR stays as it is.
legend-outage = a client tried to write or read, and nothing got through
legend-phase = a phase of an outage, with the number of its step in the story
legend-log-start = log start offset: retention has deleted the records below it
legend-last-stable = last stable offset: every transaction below it has ended, and read_committed stops there
legend-aborted = records of an aborted transaction: they stay in the log, and read_committed leaves them out
legend-misdecided = records whose marker never comes, or that are visible although they weren't committed
legend-reordered = records that were stored or processed after later ones
legend-groups-heading = Consumer groups
legend-group-offset = a group's committed offset, where it goes on after a restart
legend-group-position = the next record that its member processes
legend-lag = its lag: from the committed offset to the high watermark
legend-other-group-offset = the committed offset of another group
legend-other-group-position = the position of another group
legend-skipped = records that a group went past without processing them
legend-repeated = records that a group processed again
legend-coordinator = the group's coordinator: it stores the committed offsets
legend-coordinator-stalled = the coordinator runs, but the high watermark of its partition of __consumer_offsets is stuck
legend-no-coordinator = no coordinator works: the group can't commit offsets or rebalance
legend-member = the member that has this partition
legend-rebalance = a rebalance: the group shares out its partitions again
legend-health-no-leader = there is none, or it is down or paused
legend-health-stalled = the high watermark is stuck, or too few replicas are in sync
legend-health-reduced = writes succeed, but not every replica is in sync
legend-overview-heading = Overview: each row shows the worst of its partitions
legend-chosen = the row of the partition whose charts are shown
legend-further-heading = Further charts
legend-limit = a limit that the script sets
legend-waiting = records wait for a response
legend-partitions-heading = Many partitions
legend-preferred = the leader is the preferred leader
legend-other = the leader isn't the preferred leader
legend-no-leader = no leader
legend-leader-count = how many partitions a broker leads
legend-messages-heading = Messages, and other schemes
legend-message = a request or response, from its sender to its receiver; @101 is offset 101, e0 is epoch 0
legend-message-key = one that changes leader or ISR
legend-message-faint = routine, such as a heartbeat
legend-message-held = held back by a cut link or a paused process
legend-message-lost = lost: nobody receives it
legend-deed = something that a node did
legend-grave-deed = an error or a loss
legend-total = records acknowledged in total
legend-median = latency: p50
legend-tail = latency: p99

## Moving records

flow-producer = producer { $name }
flow-consumer = consumer { $name }
flow-acknowledged = { $count } acknowledged
flow-sent-without-acks = { $count } sent
flow-all-partitions = (in all partitions)
# $here, $all, $partition
flow-keys = { $here } of { $all } keys in { $partition }
    .short = { $here } of { $all } keys
flow-behind = { $count } behind
flow-lost = { $count } lost
flow-log-end = log end { $offset }
flow-unassigned = not a replica
flow-topic-deleted = topic deleted
    .short = deleted
# $time, $what
flow-at = At { $time }: { $what }
flow-elected = broker { $id } became leader
flow-left = { $brokers } left the ISR
flow-joined = { $brokers } joined the ISR
flow-records-lost = acknowledged records were lost
flow-slower = slow motion 1/{ $factor }
flow-slowed = slowed down
flow-faster = fast forward { $factor }×
flow-step-send = the producer sends a record
flow-step-copy = the followers fetch the record
flow-step-confirm = the followers' next fetch shows that they have the record
flow-step-commit = the high watermark passes the record
    .short = the high watermark passes it
flow-step-acknowledge = the leader acknowledges the record
    .short = the leader acknowledges it
flow-step-refuse = the broker refuses the record
flow-step-read = the consumer reads the record
    .short = the consumer reads it
# $name, $text
flow-said = { $name }: { $text }.
flow-committed-said = High watermark: { $offset }.
# $one, $other
flow-cut = The link between { $one } and { $other } is cut.
flow-lost-so-far = Records lost so far: { $count }.
# $one, $other
flow-link = link { $one } ↔ { $other }
flow-the-leader = leader
flow-leader-in = leader, epoch { $epoch }
flow-epoch = epoch { $epoch }
    .short = e{ $epoch }
flow-epoch-question = asks: where does epoch { $epoch } end?
    .short = where does epoch { $epoch } end?
    .shorter = end of epoch { $epoch }?
# $epoch, $offset
flow-epoch-answer = answers: epoch { $epoch } ends before { $offset }
    .short = epoch { $epoch } ends before { $offset }
    .shorter = ends before { $offset }
# $follower, $leader, $epoch
flow-asks-epoch = { $follower } asks { $leader }: “My last record is from epoch { $epoch }. Where does that end in your log?”
# $leader, $follower, $epoch, $offset
flow-ends-epoch = { $leader } answers { $follower }: “Epoch { $epoch } ends before offset { $offset }.”
flow-awaits-unclean = check for an unclean election in { $time }
    .short = unclean election in { $time }
    .shorter = election in { $time }
flow-the-controller = controller
# $count, $time
flow-waiting-for = { $count } waiting, { $time }
    .short = { $count } waiting
flow-failed = failed writes: { $count }
    .short = { $count } failed
flow-no-writes = no writes for { $time }
    .short = no writes { $time }
flow-stalled = stalled for { $time }
# $count, $time
flow-outages =
    { $count ->
        [one] outage: { $time }
       *[other] { $count } outages: { $time }
    }
flow-cut-off = cut off from { $node }
    .short = link cut
# $node, $speed
flow-slow-link = link to { $node }: { $speed }
    .short = link: { $speed }
flow-slow-disk = slow disk: { $time } a write
    .short = disk: { $time }
flow-disk-use = disk { $share }% full
    .short = disk { $share }%
# $size, $time
flow-recovery = recovers { $size }: { $time } left
    .short = recovery: { $time }
flow-slow-broker = { $factor } times slower
flow-session = session ends in { $time }
    .short = session: { $time }
flow-session-over = session has run out
    .short = session over
flow-lag = may lag for { $time } more
    .short = lag: { $time } left
flow-lag-over = has lagged too long
    .short = lags too long
flow-one-copy = { $count } acknowledged, only here
    .short = { $count } only here
flow-zombie = still acts as leader
    .short = acts as leader
flow-unclean = unclean election
    .short = unclean
# $size, $minimum
flow-too-few = { $size } in sync, acks=all needs { $minimum }
    .short = ISR { $size } < minimum { $minimum }
flow-elects = elects leaders
flow-no-elections = no leader can be elected
    .short = no elections
flow-no-active = no active controller
flow-controller-in = broker { $id } is the controller
    .short = controller: broker { $id }
# $up, $all
flow-majority = { $up } of { $all } up: a majority
    .short = { $up } of { $all } up
# $up, $all
flow-no-majority = { $up } of { $all } up: no majority
    .short = no majority
flow-no-heartbeat = no heartbeat from { $brokers }
    .short = { $brokers } silent
# $position, $committed
flow-offsets = position { $position }, committed { $committed }
    .short = at { $position }, committed { $committed }
flow-offset-beyond = committed offset is past the end
    .short = offset past the end
# $name, $time
flow-member-session = session of { $name } ends in { $time }
    .short = session ends in { $time }
    .shorter = session: { $time }
flow-coordinator = coordinator: broker { $id }
flow-coordinator-away = coordinator { $id } doesn't respond
    .short = no coordinator
# $skipped, $repeated
flow-misread = { $skipped } skipped, { $repeated } repeated
flow-stable-said = Last stable offset: { $offset }.
flow-transaction-open = transaction open
    .short = open
flow-transaction-committed = transaction committed
    .short = committed
flow-transaction-aborted = transaction aborted
    .short = aborted
flow-transaction-failed = failed to commit
    .short = failed
flow-commit-lacks-marker = committed, marker missing
    .short = marker missing
flow-abort-lacks-marker = aborted, marker missing
    .short = marker missing
flow-waits-at = held at offset { $offset }
    .short = held at { $offset }
flow-waits-for-ever = transaction hangs at { $offset }
    .short = hangs at { $offset }
flow-session-ended = the session of { $node } ended
flow-activated = controller { $id } became active
flow-controls = broker { $id } became the controller
flow-elected-uncleanly = unclean election: broker { $id } leads, although it was not in sync
flow-lagged = { $brokers } lagged too long and left the ISR
# $node, $count
flow-truncated =
    { $count ->
        [one] { $node } truncated { $count } record
       *[other] { $node } truncated { $count } records
    }
# $id, $error
flow-refuses = broker { $id } refused a write: { $error }
flow-poll-timed-out = { $node } didn't poll in time and left its group
# $node, $error
flow-commit-failed = a commit of { $node } failed: { $error }
# $group, $count, $cause
flow-skipped = group { $group } skipped { $count }: { $cause }
flow-skip-replaced = it had read other records at these offsets
flow-skip-retention = retention had deleted them
flow-skip-no-commit = it had no committed offset
flow-skip-early = it had committed before processing
# $group, $offset, $count
flow-repeats = group { $group } went back to offset { $offset }, and processes { $count } again
flow-writes-to = writes to { $partition }
    .short = to { $partition }
flow-no-epoch = commits no leader epoch
    .short = commits no epoch
# $node, $offset
flow-reset = { $node } found that its offset no longer fits the log, and went on at { $offset }
flow-whole = Whole cluster
flow-send-one = Send 1
flow-add = Add
flow-records-of = Records of { $broker }
# $number, $producer
flow-record = record { $number } of { $producer }
flow-marker = the transaction marker at offset { $offset }
flow-state-record = the record at offset { $offset }
# $record, $count
flow-one-of = { $record } (one of { $count })
# $producer, $record, $broker
flow-sends = { $producer } sends { $record } to { $broker }.
# $broker, $record
flow-appends = { $broker } appends { $record } to its log.
# $follower, $record, $leader
flow-fetches = { $follower } fetches { $record } from { $leader }.
# $follower, $leader, $record
flow-confirms = { $follower } fetches again, which tells { $leader } that it has { $record }.
# $offset, $record
flow-commits = the high watermark moves to { $offset }, which commits { $record }.
# $broker, $record
flow-acknowledges = { $broker } acknowledges { $record }.
# $broker, $producer
flow-answers-error = { $broker } answers { $producer } with an error.
# $consumer, $record, $broker
flow-reads = { $consumer } reads { $record } from { $broker }.
flow-held = { $what } The message doesn't get through.
flow-no-later-step = No record moves after this. Choose "Send 1" or "Keep going".
flow-no-earlier-step = No record moved before this.
flow-written-again = a retry wrote records a second time
flow-written-late = records were written after later ones
flow-duplicates =
    { $count ->
        [one] { $count } duplicate
       *[other] { $count } duplicates
    }
flow-out-of-order = { $count } out of order
flow-eligible = may still be elected
    .short = eligible
flow-being-added = being added
flow-being-removed = being removed
# $isr, $epoch
flow-registered = ISR [{ $isr }], leader epoch { $epoch }
    .short = ISR [{ $isr }]
# $topic, $count
flow-grid-folded = { $topic } ×{ $count }
flow-leads =
    { $count ->
        [one] leads { $count } partition
       *[other] leads { $count } partitions
    }
    .short = leader ×{ $count }
flow-no-working-leader = no working leader
    .short = leader away
# $what, $detail
flow-with-detail = { $what } ({ $detail })
flow-only-record = record { $number }
flow-read = { $count } read
flow-idempotent = idempotent
flow-not-idempotent = not idempotent
flow-output-of = output of { $name }
# $name, $time
flow-old-session = old session of { $name } ends in { $time }
    .short = old session: { $time }
flow-sessions-anew = { $what }, and began every broker's session anew
flow-mark-fell = the high watermark fell to { $offset }, the last that the new leader knew
# $one, $other
flow-written-after = { $one } was written after { $other }
    .short = order: { $other }, { $one }
flow-offsets-only-on = its offsets are only on broker { $id }
    .short = offsets only on broker { $id }
flow-limits = limits: { $settings }
flow-band = in sync (ISR)
    .short = ISR
flow-line-committed = committed (high watermark) { $offset }
    .short = high watermark { $offset }
    .shorter = committed
flow-line-mark = high watermark { $offset }
    .short = high watermark
flow-line-stable = last stable offset { $offset }
    .short = last stable
flow-crash = Crash
flow-start = Start
flow-more = More
flow-list-lost = Show the lost records
flow-other-brokers = Other brokers
    .short = Brokers
flow-quorum = Controllers
flow-has-elected = elected broker { $id }
flow-more-clients =
    { $count ->
        [one] { $count } more client
       *[other] { $count } more clients
    }
flow-more-replicas =
    { $count ->
        [one] { $count } more replica
       *[other] { $count } more replicas
    }
flow-replicas =
    { $count ->
        [one] { $count } replica
       *[other] { $count } replicas
    }
flow-partition = partition { $index }
flow-topic = Topic { $name }
    .short = { $name }
flow-running = running
flow-old-leader = old leader
flow-still-leader = still the leader
    .short = still leader
flow-coordinates = the group's coordinator
    .short = coordinator
flow-may-not-lead = out of sync: may not lead
    .short = may not lead
flow-awaited-leader = may lead once it is back
    .short = awaited
flow-elected-behind = was { $count } behind when elected
    .short = was { $count } behind
flow-not-committed = { $count } not yet committed
    .short = { $count } uncommitted
flow-over = earlier: { $harm }
flow-starts-in = starts in { $time }
flow-resumes-in = resumes in { $time }
flow-heals-in = heals in { $time }
flow-fetch-cut = can't fetch: link cut
    .short = link cut
flow-asks-for = asks the leader for { $offset }
    .short = asks for { $offset }
flow-so-confirms = and so confirms { $offset }
    .short = confirms { $offset }
flow-of-the-lost = has { $count } of the lost
    .short = { $count } of them
flow-in-the-log = Log
flow-differs = not the leader's records
    .short = other records
flow-deleted = deleted by retention
    .short = deleted
flow-first-try = first try
flow-numbers-of = { $name }'s numbers:
    .short = numbers:
flow-refused-with = refused: { $error }
    .short = { $error }
flow-reads-here = { $name } reads this replica
    .short = { $name } reads here
# $name, $offset
flow-pointer-position = { $name }'s position { $offset }
    .short = { $name } at { $offset }
    .shorter = { $name }
flow-pointer-waits = { $name } waits here
    .short = { $name } waits
    .shorter = { $name }
# $group, $offset
flow-pointer-commit = { $group }'s committed offset { $offset }
    .short = committed offset { $offset }
    .shorter = committed { $offset }
    .shortest = commit
flow-pointer-both = committed offset; { $position }
flow-lag-of = lag { $count }
flow-held-back = { $count } held back
    .short = { $count } held
flow-takes = { $time } for each record
    .short = { $time } a record
flow-never-read = { $count } never read
# $count, $cause
flow-skipped-here = { $count } skipped: { $cause }
    .short = { $count } skipped
flow-twice = { $count } processed twice
# $count, $one, $other
flow-twice-by = { $count } processed twice: by { $one } and by { $other }
flow-again = { $count } processed again
flow-aborted = aborted
flow-exposed = not committed, yet visible
    .short = visible
flow-times-out = still open: times out in { $time }
    .short = open: { $time }
flow-no-marker = open: no marker will come
    .short = no marker
flow-cell-in-sync = in sync
flow-cell-out = out of sync
    .short = out
flow-cell-awaited = still in the ISR
    .short = in ISR
flow-cell-eligible = eligible
    .short = ELR
flow-cell-adding = being added
    .short = new
flow-cell-removing = being removed
    .short = leaves
flow-only = only { $count }
flow-column-waits = no writes
    .short = waits
flow-column-too-few = below the minimum of { $minimum }
    .short = minimum { $minimum }
    .shorter = needs { $minimum }
    .shortest = min { $minimum }
flow-row-partition = partition
flow-row-readers = read by
flow-row-in-sync = in sync
flow-failed-but-kept = { $count } failed, yet in the log
flow-by-the-end = by the end: { $harm }
flow-idle = { $name } has no partition
flow-static-member = { $name } is a static member
    .short = static member
# $name, $time
flow-place-kept = { $name } keeps its place for { $time }
    .short = place kept: { $time }
flow-so-far = { $harm } so far
flow-works-on = { $name } is out, but works on
    .short = { $name } works on
flow-last-known = the last known leader
flow-back-in-isr = back in the ISR
flow-holds-back = holds the high watermark back
    .short = holds the line back
flow-heartbeats = heartbeats
flow-no-session = no session
flow-sends-heartbeat = { $broker } sends a heartbeat.
flow-cut-one = truncated offset { $offset }
# $first, $last
flow-cut-two = truncated { $first } and { $last }
# $first, $last
flow-cut-many = truncated { $first } to { $last }
flow-cut-to-mark = { $count } truncated, to its own high watermark
flow-not-on-disk = { $count } gone from its disk
flow-unflushed = { $count } unflushed, now gone
    .short = { $count } unflushed
flow-follower = follower
flow-took = the last took { $time }
    .short = took { $time }
# $led, $followed
flow-leads-and-follows = leader ×{ $led }, follower ×{ $followed }
    .short = leader ×{ $led }
# $group, $offset
flow-pointer-of-group = { $group }'s committed offset { $offset }
    .short = { $group }'s commit { $offset }
    .shorter = { $group }: { $offset }
flow-other-records = other records, same offsets
    .short = other records
flow-newer = newer records, same offsets
    .short = newer records
    .shorter = newer
# $alone, $sent
flow-alone-and-under-way = { $alone } only here, { $sent } on the way
    .short = { $alone } only here, { $sent } sent
flow-on-their-way = { $count } on the way
flow-isolated = cut off from its followers
    .short = cut off
flow-copies-from = copies from { $broker }

## Examples

group-start = Start here
group-lost = Records are lost
group-stopped = Writes stop
group-leaders = Who becomes leader?
group-slow = Slow or flapping brokers
group-groups = Consumers skip, repeat or stop
group-delivery = Order, transactions and exactly-once
group-history = Old bugs, by Kafka version
# On an example's card: the worst that happens in its run
outcome-lost =
    { $count ->
        [one] { $count } record lost
       *[other] { $count } records lost
    }
outcome-skipped =
    { $count ->
        [one] { $count } record skipped
       *[other] { $count } records skipped
    }
outcome-duplicated =
    { $count ->
        [one] { $count } record written twice
       *[other] { $count } records written twice
    }
outcome-repeated =
    { $count ->
        [one] { $count } record processed again
       *[other] { $count } records processed again
    }
outcome-failed =
    { $count ->
        [one] { $count } write fails
       *[other] { $count } writes fail
    }
outcome-behind =
    { $count ->
        [one] { $count } record read slowly
       *[other] { $count } records read slowly
    }
outcome-writes = Writes stop for { $time }
outcome-reads = Reads stop for { $time }
outcome-commits = Commits fail for { $time }
outcome-slow = Slow writes for { $time }
outcome-leaderless = No leader for { $time }
outcome-no-writes = No write succeeds
outcome-stopped = Writes stop and don't resume
outcome-diverged = Logs diverge
outcome-unfinished = It doesn't finish
outcome-good = No record lost
preset-crash-the-leader-title = Crash the leader
preset-crash-the-leader-summary = The producer waits for the leader alone (acks=1), and copies are slowed so that you can see them. Crash the leader and see which records are lost.
preset-consumer-crashes-title = My consumer crashed: do automatic commits lose records, or repeat them?
preset-consumer-crashes-summary = It depends on the client. Java and librdkafka repeat everything since the last commit. With kafka-go, ReadMessage commits first, so the current record is skipped.
preset-consumer-crashes-comments = Three clients, each with the commits that it makes by default. All crash in the middle of a record. | The session timeout is 45 s by default, in kafka-go 30 s. | all since the last commit | ReadMessage commits before it returns
preset-consumer-paused-title = Why do I get a CommitFailedException, and the same records twice?
preset-consumer-paused-summary = A member that is silent for session.timeout.ms is replaced. When it goes on, it finishes its records, and only then learns that it may not commit. The offset is safe, but the work was done twice.
preset-consumer-paused-comments = Member a holds 5 records, and is paused for longer than its session. Member b takes over. | The session timeout is 45 s by default. | as in a long garbage collection | the application gets a CommitFailedException
preset-static-member-title = Why does my consumer wait 45 s after a restart?
preset-static-member-summary = After a crash it is a new member, and the group waits for the old one to time out. With group.instance.id it is a static member, and gets its partitions back without a rebalance.
preset-static-member-comments = Two consumers crash, and are back after 3 s. Only b has a group.instance.id. | b takes its old place at once | a waits for its old session to end
preset-coordinator-down-title = One broker is down. Why has one of my consumer groups stopped?
preset-coordinator-down-summary = With offsets.topic.replication.factor=1, a group has no coordinator while one broker is down. It can neither commit nor rebalance. Producers and other groups go on. Use three replicas.
preset-coordinator-down-comments = The records have three replicas. The committed offsets of each group have only one. | as with offsets.topic.replication.factor=1 | its coordinator is broker 3 | its coordinator is broker 1 | it waits for its commit, and reads nothing
preset-too-few-to-commit-title = I can write and read. Why do my offset commits fail?
preset-too-few-to-commit-summary = The partition that stores the offsets has too few replicas in sync. The error is COORDINATOR_NOT_AVAILABLE, although the coordinator runs. The commits take effect once the follower is back.
preset-too-few-to-commit-comments = A commit of offsets is a write to __consumer_offsets, and needs min.insync.replicas too. | as with offsets.topic.replication.factor=2 | although the coordinator runs | with automatic commits, it reads on | a successor would repeat everything from here
preset-coordinator-fails-over-title = The group coordinator crashed: are records processed twice?
preset-coordinator-fails-over-summary = No. Commits fail for about 9 s, then a follower takes over. The member keeps its partition and its position, and there is no rebalance.
preset-coordinator-fails-over-comments = The coordinator is the leader of a partition of __consumer_offsets. A follower takes over, with the offsets and the members. | no commit is lost | only the one at the start
preset-committed-offset-goes-back-title = Why did my committed offset go backwards?
preset-committed-offset-goes-back-summary = An unclean election in __consumer_offsets takes back commits that had succeeded. The next member repeats those records. Turn unclean elections off for that topic.
preset-committed-offset-goes-back-comments = Unclean elections are on for the whole cluster, and so for __consumer_offsets too. | its last commit is 4 | it becomes the coordinator | orders has lost nothing
preset-offset-beyond-the-log-title = Why did my consumer group skip records after an unclean election?
preset-offset-beyond-the-log-summary = New records took the offsets that the group had already committed. A group that commits the leader epoch too notices that and goes back. Without the epoch, it skips those records and gets no error.
preset-offset-beyond-the-log-comments = Both groups have committed offset 10. The new leader has only 8 of those records, and then takes others. | as sarama and KafkaJS commit | the Java client commits the leader epoch too | 8..10 | it goes on at 10, without an error | it goes back to 8
preset-consumer-falls-behind-title = My consumer falls behind. Why doesn't a second one help?
preset-consumer-falls-behind-summary = Only one member of a group reads a partition. With one partition, the second member has nothing to do, and the lag keeps growing. With two partitions, the group catches up.
preset-consumer-falls-behind-comments = A member needs 500 ms for each record, so it can handle 2 a second. The producer writes 3. | with partitions=2, the group catches up | no partition is left for it
preset-retention-deletes-unread-title = Can retention delete records that my consumer hasn't read?
preset-retention-deletes-unread-summary = Yes, retention doesn't wait for consumers. The committed offset is then out of range, and auto.offset.reset decides. With earliest, the group skips what was deleted. With latest, it also skips what is left.
preset-retention-deletes-unread-comments = Records are kept for 20 s here, and for 7 days by default. Both groups are away for longer. | the default is latest | what retention deleted | and also what was still there
preset-retries-reorder-title = Can retries change the order of my records?
preset-retries-reorder-summary = Yes, without idempotence and with several requests in flight: a later batch gets into the log while an earlier one waits for its retry. With idempotence, the leader refuses a batch whose sequence number isn't the next.
preset-retries-reorder-comments = Each producer sends two batches. The first is refused for lack of replicas. The second arrives just after the minimum has been lowered. | idempotent: the default since 3.0
preset-clients-reorder-title = Which clients can reorder records with their defaults?
preset-clients-reorder-summary = Those that retry without idempotence, like librdkafka. Java's producer and franz-go are idempotent by default, and keep the order within a partition. Set enable.idempotence=true.
preset-clients-reorder-comments = Three clients, each with its defaults. The first batch of each is refused, the second is not. | also behind confluent-kafka for Python and Go
preset-exactly-once-title = Is it exactly once if my application crashes halfway?
preset-exactly-once-summary = Yes, if the output and the offsets are in one transaction. The application does handle some records twice. But their first output is aborted, so a reader with read_committed gets each result once.
preset-exactly-once-comments = A member reads orders and writes invoices. It crashes between writing and committing. | Output and offsets share a transaction. Remove the id, and invoices are written twice.
preset-open-transaction-title = My consumer gets nothing, but its lag is 0. Why?
preset-open-transaction-summary = A transaction is open. With read_committed, a consumer stops at the last stable offset, and so doesn't get the records of other producers either. It goes on when the coordinator aborts the transaction.
preset-open-transaction-comments = One producer crashes in a transaction. Another writes on, without transactions. | The timeout is 60 s by default. | Java's default | by the coordinator, after the timeout
preset-zombie-producer-title = Why do I get a ProducerFencedException?
preset-zombie-producer-summary = Another producer has started with the same transactional.id. That aborts the open transaction and raises the epoch, so the old producer can neither write nor commit. It has to close.
preset-zombie-producer-comments = A producer hangs in a transaction. Its successor starts with the same transactional.id. | only the records of the successor
preset-coordinator-crashes-in-commit-title = Is my commit lost if the transaction coordinator crashes?
preset-coordinator-crashes-in-commit-summary = No. The decision is in __transaction_state before the commit returns, and the next coordinator sends the markers again. Until then, readers can see the transaction in one partition and not in another.
preset-coordinator-crashes-in-commit-comments = A transaction writes to two partitions. Its coordinator, broker 3, can't reach one of them, and then crashes. | succeeds before any marker is written | the next coordinator sends all markers again
preset-lost-marker-title = Why does my transaction hang for ever after an unclean election?
preset-lost-marker-summary = The new leader has the transaction's records, but not its commit marker. For the coordinator the transaction is over, so no timeout ends it. With read_committed, nobody gets past it until an operator aborts it.
preset-lost-marker-comments = Broker 2 has the records of a transaction, but not its marker. Then it is elected uncleanly. | long after the timeout
preset-skipped-marker-title = My commit succeeded. Why are its records never read?
preset-skipped-marker-summary = Kafka 4.3 and 4.4 skip the marker of a partition that has no leader. The records then share the outcome of the producer's next transaction. Kafka 4.2 waits for a leader.
preset-skipped-marker-comments = A transaction commits while its partition has no leader. The next one is aborted. | succeeds
preset-late-commit-title = Can a consumer with read_committed see records that I aborted?
preset-late-commit-summary = With version 1 of transactions, yes: a late copy of one commit also commits the next transaction. Version 2 gives each transaction its own epoch. It needs brokers from 4.0 on, and a client that has it too.
preset-late-commit-comments = A commit is delayed, and sent again. The first copy arrives during the next transaction. | with 2, the default since 4.0, it is refused
preset-abort-does-not-rewind-title = I aborted a transaction. Why are its inputs never processed again?
preset-abort-does-not-rewind-summary = An abort discards the output and the offsets, but doesn't move the consumer back. Its next commit then goes past those inputs. After each abort, seek to the committed offsets.
preset-abort-does-not-rewind-comments = A member aborts one transaction, and reads on. | with rewind=true, it seeks back after an abort
preset-moving-replicas-title = Do writes stop while a partition moves to another broker?
preset-moving-replicas-summary = No. The new replica first copies the log as a fourth one. Only when it has joined the ISR does the old one leave. Here the old one was the leader, so a new leader is elected.
preset-moving-replicas-comments = Broker 4 is new. It gets no partition until one is moved there. | 500 kB a second | four replicas while broker 4 copies the log | then broker 1 hands over and deletes its copy
preset-drained-too-early-title = Why did writes stop when I drained the next node?
preset-drained-too-early-summary = Broker 2 was running again, but was still copying what it had missed. Without broker 3, only one replica was in sync. Drain the next node only when no partition is under-replicated.
preset-drained-too-early-comments = Nodes are drained one by one. The next one goes when the last one runs, not when it is in sync. | copying what it missed takes a while | at 35s instead, no write would wait
preset-two-replicas-minimum-two-title = Two replicas, min.insync.replicas=2, one broker down: why can't I write?
preset-two-replicas-minimum-two-summary = With min.insync.replicas=2, both replicas must be in sync, so no broker can be down. Use three replicas.
preset-two-replicas-minimum-two-comments = NotEnoughReplicasException: Messages are rejected since there are fewer in-sync replicas than required. | one replica is left, but two are required
preset-minimum-above-replicas-title = Why is every write refused while all brokers are up?
preset-minimum-above-replicas-summary = The topic has one replica, but min.insync.replicas asks for two. Up to 3.6, Kafka then refuses acks=all. Since 3.7, it asks for no more replicas than the topic has.
preset-minimum-above-replicas-comments = Every broker is up, but the topic has fewer replicas than min.insync.replicas. | one replica is all there is, so one is enough
preset-after-append-title = NotEnoughReplicasAfterAppend: was my record written?
preset-after-append-summary = Yes. The leader has written it, and it can still be committed. So a retry can write it twice, unless the producer is idempotent.
preset-after-append-comments = NotEnoughReplicasAfterAppendException: Messages are written to the log, but to fewer in-sync replicas than required. | the leader writes them, and waits for its followers until they leave the ISR | the producer got an error, and they are written | the leader waits until a second replica has them
preset-acks-all-waits-for-isr-title = Does acks=all wait for min.insync.replicas, or for all replicas?
preset-acks-all-waits-for-isr-summary = For every in-sync replica, here three. min.insync.replicas only says how few there can be before writes are refused.
preset-acks-all-waits-for-isr-comments = Brokers 1 and 2 have every record. Is that enough for min.insync.replicas=2? | it stays in the ISR for a while, and writes wait for it | nobody waits for broker 3 any more
preset-leader-crashed-title = The leader crashed: how long until I can write again?
preset-leader-crashed-summary = About 9 s by default: the controller elects a new leader after broker.session.timeout.ms without a heartbeat. After a controlled shutdown, it doesn't wait.
preset-leader-crashed-comments = The controller doesn't see the crash. It waits for heartbeats until broker.session.timeout.ms has passed. | the default | a controlled shutdown: the next leader is elected first | it is down, and every write waits
preset-keys-title = Why do only some of my records fail when a broker is down?
preset-keys-summary = A record's key decides its partition, even if that has no leader. So the same keys fail every time, while the others go on. Without keys, the producer would avoid the partition.
preset-keys-comments = Each partition has only one replica. | Try keys=0. | only the keys of orders/0 fail
preset-record-too-large-title = I raised max.request.size. Why is my record still too large?
preset-record-too-large-summary = There are two limits, each about 1 MB. The producer checks max.request.size, and the leader checks the topic's max.message.bytes. Raise both. The producer doesn't retry such a record.
preset-record-too-large-comments = The producer allows its records of 2 MB. | Now the topic does too.
preset-controller-crashed-title = The active controller crashed: what stops?
preset-controller-crashed-summary = Elections and ISR changes, until another controller takes over: about 3 s. Writes go on. But a broker that crashes meanwhile is replaced later than usual.
preset-controller-crashed-comments = Three controllers elect the active one. Producers and consumers don't need it, but a crashed leader isn't replaced without it. | another controller takes over after about 3 s | the new active controller gave every broker a new session
preset-no-fsync-title = Kafka doesn't flush every record: can it lose acknowledged ones?
preset-no-fsync-summary = Only if all in-sync replicas lose power at once. After a single power failure, the broker copies what it lost from the others.
preset-no-fsync-comments = Kafka acknowledges records before they are on disk. What does a power failure take? | its log is empty, and it copies everything from the new leader | no replica is left to copy from
preset-rolling-restart-title = How do I do a rolling restart without refused writes?
preset-rolling-restart-summary = Restart the next broker only when the one before is back in the ISR. Here each follows 5 s after the last one started, so writes are refused.
preset-rolling-restart-comments = A broker that runs is not in sync yet: its old session has to end, and then it catches up. | without wait=5s, each waits until the last is in sync
preset-restart-with-two-replicas-title = Restarts stop one topic, but not the other. Why?
preset-restart-with-two-replicas-summary = Each broker is restarted when the last one is back in sync. That is enough for the topic with three replicas. The other one has two, and needs both.
preset-restart-with-two-replicas-comments = Each broker is restarted once the last one is back in sync. | it has no spare replica
preset-one-slow-disk-title = One slow disk: why is everything slow?
preset-one-slow-disk-summary = Broker 2 isn't the leader of any partition, but with acks=all every producer waits until its disk has written. Writes are fast again only when broker 2 is so slow that it leaves the ISR.
preset-one-slow-disk-comments = Only the disk of broker 2 is slow. It is only a follower, but producers have to wait for it. | doesn't wait for followers | Now one write takes longer than replica.lag.time.max.ms. Broker 2 leaves the ISR, and then nobody waits for it any more.
preset-producer-knows-old-leader-title = Why does a producer keep writing to the old leader?
preset-producer-knows-old-leader-summary = It asks only the old leader for metadata, and that leader is cut off from the controller. With acks=1, its writes are acknowledged there, and lost.
preset-producer-knows-old-leader-comments = The producer is connected only to the leader, and asks it for metadata. | Broker 2 is elected at 13.5 s. Neither broker 1 nor the producer learns of it until the link is healed: what was written in between is truncated.
preset-idle-producer-knows-old-leader-title = Why doesn't an idle producer hear of its new leader?
preset-idle-producer-knows-old-leader-summary = Its only remaining connection is to the old leader, which doesn't know that it was replaced. With acks=1, everything that it writes there is lost.
preset-idle-producer-knows-old-leader-comments = An idle producer is connected to its leader and to one broker that it asked for metadata before, here 2 or 3. Once both of them have failed for a while, only the leader is left. | longer than request.timeout.ms, so the producer disconnects | acknowledged by broker 1, which is no longer the leader
preset-isr-flapping-title = Why does the ISR keep shrinking and expanding?
preset-isr-flapping-summary = Broker 3 pauses again and again for longer than replica.lag.time.max.ms. Each time, it leaves the ISR, catches up and joins again.
preset-isr-flapping-comments = Broker 3 pauses again and again, as in long garbage collections. | longer than replica.lag.time.max.ms | it leaves the ISR three times and rejoins it three times
preset-endless-rolling-restart-title = Why does my rolling restart never end?
preset-endless-rolling-restart-summary = The next broker is restarted only when the last one is back in sync. Broker 1 never is: the producer writes faster than broker 1 can copy.
preset-endless-rolling-restart-comments = Operator: “Pod kafka-1 is currently not rollable”. What does it wait for? | 1 MB a second | less than the producer writes | each waits until the last is in sync | broker 1 never catches up, | so broker 2 is never restarted
preset-fenced-by-pause-title = Why was a running broker fenced?
preset-fenced-by-pause-summary = It paused for longer than broker.session.timeout.ms and sent no heartbeats. So the controller fenced it, and elected another leader.
preset-fenced-by-pause-comments = Broker 1 doesn't crash. It is paused for longer than broker.session.timeout.ms. | the default | fenced: it leaves the ISR, and another broker is elected | it goes on as a follower
preset-uneven-leaders-title = Why isn't a restarted broker the leader again?
preset-uneven-leaders-summary = Others became leaders of its partitions. Kafka gives them back at its next check, by default every 5 minutes: leader.imbalance.check.interval.seconds.
preset-uneven-leaders-comments = Each broker leads two of six partitions, until broker 1 restarts. | by default, every 5 minutes | it comes back as a follower of all six
preset-two-data-centres-title = Two data centres: how many replicas, and which minimum?
preset-two-data-centres-summary = Two replicas in each, and a minimum of 3: then both have every acknowledged record. But writes stop while one is down. Only a third data centre prevents that.
preset-two-data-centres-comments = Brokers 1 and 2 are in one data centre, 3 and 4 in the other. | the connection between the data centres fails, | and then the first one is down | a third replica is in the other data centre | its newest records are in one data centre only | waits for the first data centre
preset-three-zones-title = Three zones: what happens when one fails?
preset-three-zones-summary = Each availability zone is a rack with one replica and one controller. One zone loses power. Nothing is lost, but some writes wait 30 s for a request to time out.
preset-three-zones-comments = Three zones, each with two brokers and a controller. Kafka calls a zone a rack. | Kafka puts one replica of each partition into each zone. | the other two zones are enough
preset-two-zones-title = Two zones: why does it matter which one fails?
preset-two-zones-summary = Each availability zone is a rack with two replicas. If the zone with one controller fails, writes go on. If the zone with two fails, no leader can be elected.
preset-two-zones-comments = Two zones. One of them must have two of the three controllers. | a majority of controllers is left | no majority is left | no controller can elect broker 3
preset-raised-minimum-title = Raising min.insync.replicas loses records in Kafka 4.3
preset-raised-minimum-summary = The leader learns in one update that the minimum was raised and that a follower left the ISR. For a moment, the old minimum still counts, so it acknowledges records that no other broker has.
preset-raised-minimum-comments = min.insync.replicas is raised while a follower leaves the ISR, and the leader learns of both in one update. | the leader doesn't know it yet | acknowledged at 12 s: the leader learns of the smaller ISR first, and still has the old minimum | it can still become leader, without them
preset-removed-replica-title = An empty replica becomes leader in Kafka 4.3
preset-removed-replica-summary = A partition moved to a single broker, and later got back a replica that had deleted its data. The controller still counts that replica as eligible, and elects it. Every record is lost.
preset-removed-replica-comments = A partition with a minimum of 2 moves to a single broker. Its old replicas stay eligible leaders. | brokers 1 to 3 delete their data | broker 1 is added while it is down | its log is empty, and it becomes leader
preset-article-example-title = Two brokers crash and return
preset-article-example-summary = One partition on three brokers. A follower crashes, then the leader, and both return. The ISR goes from [1,2,3] to [1,3], [3], [2,3] and back.
preset-article-example-comments = One partition on brokers 1, 2 and 3. Broker 1 is the leader, the others copy its log. | a follower crashes: the ISR shrinks to [1,3] | the leader crashes: broker 3 takes over, the ISR is [3] | copies what it missed from broker 3: the ISR is [2,3] | returns as a follower
preset-sync-vs-async-title = acks=all, acks=1 and acks=0 compared
preset-sync-vs-async-summary = The leader crashes with records that no follower has copied yet. Producers that did not wait for the followers lose them.
preset-sync-vs-async-comments = Three producers write to one partition. What does each of them wait for? | waits for every in-sync replica | waits for the leader | waits for no replica | the followers copy nothing for a second, | the leader crashes with records that only it has, | and a follower takes over without them | must truncate the end of its log to follow
preset-lagging-follower-title = A follower lags, leaves the ISR and returns
preset-lagging-follower-summary = A follower can't reach the leader for a while. The high watermark waits for it until replica.lag.time.max.ms has passed. Then the follower is out of sync.
preset-lagging-follower-comments = Broker 3 is running, but its requests don't reach the leader for a while. | At first, acks=all waits for broker 3 and the high watermark is stuck. After five seconds the leader removes it from the ISR. Once the link is healed, it catches up and joins again.
preset-min-insync-replicas-title = min.insync.replicas=2 stops writes
preset-min-insync-replicas-summary = With one replica in sync, acks=all is refused. acks=1 still works, but consumers can't see those records until a second replica is back in sync.
preset-min-insync-replicas-comments = A write with acks=all needs two in-sync replicas. With fewer it is refused. | acks=all waits for it until it leaves the ISR | one replica is left: strict is refused, loose is not | The records of loose are in the leader's log, but consumers can't see them: the high watermark is stuck. Two replicas again: writes succeed, and the hidden records appear
preset-all-replicas-die-title = All replicas crash: wait, or accept data loss?
preset-all-replicas-die-summary = Two topics suffer the same failures. One waits for its last in-sync replica and loses nothing. The other allows unclean election: it is back sooner, but loses records.
preset-all-replicas-die-comments = Both topics suffer the same failures. One waits for a replica with every record, the other makes the first replica that returns its leader. | the last in-sync replica: both topics have no leader | it lacks 12 seconds of records, and still becomes leader of quick | it has every record, and becomes leader of safe
preset-five-brokers-title = Ten partitions on five brokers
preset-five-brokers-summary = Leaders are spread evenly. A broker crashes, and three seconds later others become leaders of its partitions. It returns, catches up, and becomes their leader again.
preset-five-brokers-comments = Ten partitions with three replicas each, spread over five brokers: each broker leads two. | in-sync followers take over its partitions | returns as a follower, and leads again within ten seconds
preset-compare-title = Kafka, Raft and primary/backup compared
preset-compare-summary = A follower is slow, then the leader crashes with records that nobody has copied, and then one replica is left. Each scheme gets the same failures.
preset-compare-comments = Which replication scheme fits? `highwater compare` runs this script with others too. | One replica is slow: a scheme that waits for every replica is as slow as this one. | The leader crashes with records that no other replica has: a scheme that waits for none loses them. | One replica is left. Raft needs a majority and stops. Kafka can go on, if min.insync.replicas allows it.
preset-defaults-title = Kafka's defaults for replicas and acks
preset-defaults-summary = By default a topic has one replica, so one crash stops its writes. A producer waits for all in-sync replicas (since 3.0).
preset-defaults-comments = Nobody set anything for topic plain and producer web. What do they get? | one replica, Kafka's default; most people use three | the only replica of plain: its writes stop | acks=1: the leader alone is enough | acks=all waits for the followers
preset-read-from-follower-title = Consumers can read from a follower
preset-read-from-follower-summary = Two consumers can't reach the leader. The one that reads from the replica in its own rack continues; the other stops.
preset-read-from-follower-comments = Consumers read from the leader or, if the cluster allows it, from a replica in their own rack. | reads from broker 2 (since Kafka 2.4) | reads from the leader, as articles say
preset-election-by-assignment-title = Kafka doesn't elect the most up-to-date replica
preset-election-by-assignment-summary = Two followers are in sync, and one has five more records. Kafka elects the first replica of the assignment without comparing logs, so the five records are lost.
preset-election-by-assignment-comments = Both followers are in sync. Broker 3 has five records that broker 2 has not copied yet. | broker 3 copies them, broker 2 doesn't | the first in-sync replica of the assignment
preset-election-by-recency-title = What if Kafka elected the most up-to-date replica?
preset-election-by-recency-summary = The same failures with a rule that some articles claim: the in-sync follower with the longest log becomes leader. Nothing is lost here, but no version of Kafka does this.
preset-election-by-recency-comments = the rule of an article, which no Kafka has; without it broker 2 is elected | Both followers are in sync. Broker 3 has five records that broker 2 has not copied yet. | broker 3 copies them, broker 2 doesn't
preset-truncation-to-high-watermark-title = Truncating to the high watermark loses a record
preset-truncation-to-high-watermark-summary = A follower doesn't know yet that a record is committed when it gets a new leader, so it truncates the record. Then it becomes leader itself, and the record is lost. Since 0.11, followers ask where an epoch ends.
preset-truncation-to-high-watermark-comments = Broker 1 is the controller. A follower gets a new leader right after a record was committed. | committed on all three, but brokers 2 and 4 don't know that yet | broker 4 becomes leader; before 0.11, broker 2 truncates its log to its high watermark, 1 | before broker 2 has copied the record again | written to broker 2 | it asks where the epoch ends | broker 3 keeps its record, and nothing notices
preset-divergence-after-power-loss-title = Two records at one offset after a power failure
preset-divergence-after-power-loss-summary = The last in-sync replica loses a record in a power failure and writes another at the same offset. The other replica still has the first one, and up to 0.10.2 keeps it. Since 0.11 it asks where its epoch ends, and truncates.
preset-divergence-after-power-loss-comments = Broker 1 is the controller. Broker 2, the last in-sync replica, loses a record that broker 3 keeps. | on disk at both | record 1 is only in memory | the last in-sync replica | becomes leader with record 0 alone | another record at offset 1 | has records 0 and 1, and a high watermark of 2 | two records at one offset, for good | it asks where its epoch ends
preset-logs-diverge-after-fast-elections-title = Logs diverge after two fast elections
preset-logs-diverge-after-fast-elections-summary = Leadership moves away and back before the old leader notices. The other replica learns only an offset, so it keeps five records that the leader never had. Since 2.0 the response also names the epoch.
preset-logs-diverge-after-fast-elections-comments = Leadership moves from broker 2 to 3 and back, and broker 2 misses it. Broker 1 is the controller. | broker 2 becomes leader | the log of broker 3 ends at 10 | broker 2 doesn't hear of the next elections | broker 3 | broker 2
preset-follower-admitted-too-early-title = A follower joins the ISR without committed records
preset-follower-admitted-too-early-summary = A new leader doesn't know yet how far the old one had committed. A follower that lacks committed records joins the ISR and is elected later. Since 2.0.1 it must first reach the start of the leader epoch.
preset-follower-admitted-too-early-comments = A new leader lets a follower into the ISR that lacks committed records. Broker 1 is the controller. | the ISR is [2,3,5]; broker 4 returns with 0..5 | 6..9 are committed; brokers 3 and 5 only know a high watermark of 6 | the new leader doesn't learn what broker 5 has | broker 4 gets nothing from it | broker 4 has reached the high watermark, but not 10
preset-unfenced-fetch-title = A follower asks a broker that missed two elections
preset-unfenced-fetch-summary = A follower checks its log against one that will soon be truncated, and so keeps two records that no other replica has. Since 2.1, such requests carry the leader epoch and are refused.
preset-unfenced-fetch-comments = Broker 2 learns late of two elections, and broker 4 fetches from it meanwhile. Broker 1 is the controller. | broker 2 becomes leader in epoch 1 | the log of broker 3 ends at 5 | the log of broker 4 ends at 7 | broker 3 becomes leader in epoch 2; brokers 2 and 4 don't know | other records at 5..6 | broker 2 is elected in epoch 3; broker 3 doesn't know and continues | broker 4 has asked broker 2 where epoch 1 ends, and fetches at 20.1 s | broker 2 first follows broker 3, and only then becomes leader
preset-consumer-crosses-truncation-title = A consumer misses records after an unclean election
preset-consumer-crosses-truncation-summary = After an unclean election, other records take the offsets that a consumer has already read. Since 2.3 the consumer asks where its epoch ends and goes back. Earlier consumers read on and miss them.
preset-consumer-crosses-truncation-comments = Records that a consumer has read are lost, and others take their offsets. Does it read those? | the log of broker 3 ends at 5 | the consumer is cut off for a while | broker 3 becomes leader with five records fewer | 5..14, in a new epoch | it continued at 10 and never saw 5..9 | it asked where its epoch ends, and went back to 5
preset-high-watermark-forgets-proposed-member-title = The leader doesn't wait for a new ISR member
preset-high-watermark-forgets-proposed-member-summary = ZooKeeper has added a follower to the ISR, but the response has not reached the leader. It acknowledges a record that the new member lacks. Since 2.7 the leader also waits for members that it has proposed.
preset-high-watermark-forgets-proposed-member-comments = Leader 2 adds broker 4 to the ISR, but gets no response from ZooKeeper. Broker 1 is the controller. | the ISR is [2,3] | no response reaches the leader, | and no broker hears from the controller | broker 4 has been in the ISR since 6.1 s, but gets no more records | changes the version in ZooKeeper, so the leader's second try is refused | does it wait for broker 4? | in ZooKeeper, though the leader doesn't know | a clean election, because it is in the ISR
preset-fenced-broker-joins-isr-title = A fenced broker joins the ISR
preset-fenced-broker-joins-isr-summary = A starting broker fetches before the controller unfences it, and the leader adds it to the ISR. It crashes and stays there, so acks=all waits for a broker that is down. Since 3.3, fenced brokers can't join.
preset-fenced-broker-joins-isr-comments = A starting broker fetches before the controller unfences it. Can it already join the ISR? | KRaft, a preview in 3.2 | registers at 12 s, fenced, and fetches at once | before it is unfenced | a fenced broker joins, | crashes while it is in the ISR, | and acks=all waits for it | it can't join
preset-stale-broker-joins-isr-title = A broker with an empty disk joins the ISR
preset-stale-broker-joins-isr-summary = The leader's request to add a follower to the ISR arrives late. By then, the follower has restarted with an empty disk. It is added and elected. Since 3.5 the request names the broker epochs, and the controller refuses it.
preset-stale-broker-joins-isr-comments = The leader asks to add broker 2 to the ISR. Before the request arrives, broker 2 returns with an empty disk. | the ISR is [1] | unfenced, but it can't fetch yet | at 6.1 s broker 2 fetches from offset 5; the request for [1,2] is held back | its disk is replaced | registers with a new broker epoch and an empty log | broker 2 is added, though its log is empty now | refused: the request names the old broker epoch
preset-last-replica-standing-title = The last in-sync replica loses power
preset-last-replica-standing-summary = Two running replicas have every committed record, but only the broker that lost power was in the ISR. It becomes leader again, and the others truncate what it lost. With eligible leader replicas (4.1), one of the two takes over.
preset-last-replica-standing-comments = The last in-sync replica loses power, and with it records that it had not flushed. | on every disk | committed, but only in memory | loses 7..9; brokers 2 and 3 are running and have them | they have every committed record | the partition waits for broker 1
preset-last-known-leader-title = All replicas crash: the last known leader returns
preset-last-known-leader-summary = All replicas crash one after the other. Without ELR, the last one stays in the ISR. With ELR, no replica is eligible after a crash, but the last known leader is elected all the same, in an unclean election.
preset-last-known-leader-comments = Every replica crashes, the leader last. The two that return did not shut down cleanly. | only in the log of broker 1; the high watermark stays at 3 | after a crash it leaves the ELR and can't become leader | no replica is eligible, but this one was the last leader | without ELR the last member stays in the ISR | although the topic forbids unclean elections
preset-unclean-election-title = Unclean election ignores the length of the logs
preset-unclean-election-summary = The only in-sync replica crashes. Of the two others, the first in the assignment becomes leader, though the second has more records. The others truncate their logs to match.
preset-unclean-election-comments = An unclean election takes the first running replica of the assignment, however short its log is. | the log of broker 2 ends at 5 | the log of broker 3 ends at 6 | truncates its log to 5, and follows | not broker 3, although its log is longer
preset-acks-1-no-failure-title = acks=1 can lose a record without any failure
preset-acks-1-no-failure-summary = Leadership moves back to the preferred replica, which has not copied the last record yet. The old leader truncates the record that it had acknowledged. This happens in every version.
preset-acks-1-no-failure-comments = Nothing fails. Leadership moves back to the preferred replica, and an acknowledged record is lost. | back in the ISR, but now broker 2 is the leader | broker 2 has it and acknowledges it; broker 1 has not fetched it yet | broker 1 is in sync, so this is a clean election
preset-zombie-leader-title = A leader doesn't know that it was replaced
preset-zombie-leader-summary = The old leader can't reach the controller and keeps accepting writes. With acks=1 they are acknowledged and lost. With acks=all they wait, and the producer sends them again to the new leader.
preset-zombie-leader-comments = The leader is cut off from the controller only. It doesn't know that it has been replaced. | written and acknowledged by the old leader, | written, but never acknowledged: nobody copies from it any more | sent again, to the new leader
preset-high-watermark-after-election-title = Consumers briefly see fewer records after an election
preset-high-watermark-after-election-summary = The new leader has every committed record, but not the latest high watermark. Until a follower fetches from it, new consumers see less than others have read. Since 2.2 the leader refuses to tell the latest offset in that time.
preset-high-watermark-after-election-comments = The new leader has every record, but a lower high watermark than the old one. Broker 1 is the controller. | committed; the followers learn that with their next fetch | the new leader doesn't learn what broker 4 has | lower than what consumers have read | a new consumer can't see 6..9 for a while | an old one waits | the latest offset went back, | so it reads records from before it started
preset-answer-mixes-epochs-title = A delayed fetch response mixes two leader epochs
preset-answer-mixes-epochs-summary = A leader is replaced, and its log is rewritten before it sends a response to a follower. The follower appends batches of the new epoch behind old ones, and the logs differ for good. Since 4.0.1 it ignores newer batches.
preset-answer-mixes-epochs-comments = The leader is slow to respond, and reads the records from its log only as it sends them. | broker 1 becomes leader | the log of broker 2 ends at 8 | broker 3 gets 8 and 9 | broker 3 stays in the old epoch | the response to broker 3 is sent at 40 s | broker 2 becomes leader, without 8 and 9 | broker 1 truncates its log to 8 and copies these | 8 and 9 of the old epoch, then records of the new one | it ignores batches of a newer epoch
preset-retries-duplicate-title = A retry writes records twice
preset-retries-duplicate-summary = The response to a write is lost, so the producer sends the records again. With idempotence the leader recognises them. Without it, they are in the log twice.
preset-retries-duplicate-comments = A response is lost, and the producer sends again. Does the leader notice? | the defaults of the release | recognised by their sequence numbers | idempotent by default
preset-min-isr-freeze-title = Below min.insync.replicas, the high watermark is stuck
preset-min-isr-freeze-summary = One of three replicas is left. Before 3.7, records with acks=1 were committed and read although only this replica had them. Since then, consumers can't see them until a second replica has them.
preset-min-isr-freeze-comments = Below min.insync.replicas: are records with acks=1 committed on the last replica? | they are fenced, and the ISR is [1] | refused, and retried | back in the ISR at once | committed, on one replica | the high watermark is stuck
preset-burst-empties-isr-title = A burst of records removes every follower from the ISR
preset-burst-empties-isr-summary = Up to 0.8.2, a follower could lag by replica.lag.max.messages (4,000). A batch of 5,000 put every follower out of the ISR for a moment. Since 0.9 only the time counts.
preset-burst-empties-isr-comments = Bursts of 5,000 records. The followers are never behind for long. | more than replica.lag.max.messages behind: out of the ISR, and in again | only the time counts
preset-slow-steady-follower-title = A slow but steady follower stays in sync
preset-slow-steady-follower-summary = The follower never reaches the end of the log, but each fetch reaches the log end of the fetch before. It leaves the ISR only when one fetch takes longer than replica.lag.time.max.ms.
preset-slow-steady-follower-comments = Broker 2 is always one fetch behind, but each fetch reaches the log end of the fetch before. | one fetch takes longer than replica.lag.time.max.ms | it never reaches the end of the log
preset-unclean-by-default-title = Old versions allow unclean elections by default
preset-unclean-by-default-summary = All replicas crash, and the one that lacks five records returns first. Up to 0.10.2 it becomes leader at once. Since 0.11 the partition waits for the last in-sync replica.
preset-unclean-by-default-comments = All replicas crash, and the last in-sync one returns last. Nobody set unclean.leader.election.enable. | only on broker 2 | has 0..4 | the first replica that returns | the partition waits for broker 2
preset-zookeeper-session-lost-title = A broker loses its ZooKeeper session
preset-zookeeper-session-lost-summary = The leader is running, but ZooKeeper doesn't hear from it. Its session expires, and another broker becomes leader. With a new session, it returns as a follower.
preset-zookeeper-session-lost-comments = Broker 2 runs and copies all the time, but ZooKeeper doesn't hear from it. | a new session
preset-log-dir-failure-title = One of a broker's two disks fails
preset-log-dir-failure-summary = Partitions on the failed disk lose a replica and get another leader. The other disk works as before. Before 1.0, and in KRaft before 3.7, one failed disk stopped the broker.
preset-log-dir-failure-comments = Three disks per broker: d1 and d2 for logs, meta for metadata. orders/0 is on d1, orders/1 on d2. | noticed at the next append: orders/0 loses a replica and gets another leader | an empty disk, used after the next start | until now it has led orders/1 from its other disk | copies all of orders/0, and what it missed of orders/1
preset-full-disk-title = Why do my brokers run out of disk one after another?
preset-full-disk-summary = A broker stops when its only disk is full. The next leader stores the same records, so it soon stops too. The data stays, and is there again after a start with room.
preset-full-disk-comments = The disks have different amounts of room, but each replica needs the same. | Room alone starts no broker.
preset-long-recovery-title = Why does my broker take so long to start after a crash?
preset-long-recovery-summary = After a crash, a broker rereads its newest segments before it serves anything. If it is killed meanwhile, it starts over. After a clean stop it rereads nothing.
preset-long-recovery-comments = Real disks are faster, and real logs are larger. | Try stop instead: it needs no recovery. | A liveness probe gives up, and recovery starts over.
preset-throttled-move-title = Why does my reassignment never finish?
preset-throttled-move-summary = The throttle is above the rate of writes, but the follower in the ISR uses most of it. The new replica gets only the rest, and falls further and further behind.
preset-throttled-move-comments = 1 MB a second | Broker 2 takes 1 MB/s of the leader's throttle, so too little is left for broker 3.
preset-late-metadata-forgets-proposal-title = acks=all loses records in Kafka 4.3
preset-late-metadata-forgets-proposal-summary = Late metadata makes the leader forget a follower that is joining the ISR. It acknowledges records without that follower, which is then elected. Reproduced on a real Kafka 4.3.0 cluster.
preset-late-metadata-forgets-proposal-comments = Requests from broker 1 reach the controller 1.4 s late, so metadata of a shrink arrives after its response. | a second later the leader asks for the ISR [1,3], | which the controller writes 1.4 s after that | the leader asks to add it again once the shrink is written | does the leader wait for broker 2? | for the controller, broker 2 is in the ISR again | a clean election, because it is in the ISR

## Settings of the script language, as the editor explains them

setting-min-insync-replicas = replicas that must be in sync for a write with acks=all; otherwise it is refused
setting-unclean-leader-election-enable = whether a replica outside the ISR can become leader when no in-sync replica is left; records can be lost
setting-unclean-leader-election-interval-ms = how often the controller looks for partitions without a leader that allow unclean election
setting-default-replication-factor = replicas of a topic that doesn't set a number
setting-num-partitions = partitions of a topic that doesn't set a number
setting-broker-session-timeout-ms = the controller fences a broker after this long without a heartbeat
setting-auto-leader-rebalance-enable = whether the controller moves leadership back to preferred replicas by itself
setting-leader-imbalance-check-interval-seconds = how often the controller moves leadership back to preferred replicas
setting-leader-imbalance-per-broker-percentage = move leadership back only if a broker has lost more than this share of its preferred partitions
setting-tick-time = sessions expire at multiples of this time
setting-controller-quorum-append-linger-ms = how long a metadata change waits for others before it is committed
setting-controller-quorum-fetch-timeout-ms = how long a controller waits for a response from the active controller before it starts an election
setting-controller-quorum-election-timeout-ms = minimum time before an election of the active controller is repeated; the maximum is twice as long
setting-controller-quorum-election-backoff-max-ms = longest pause between two elections of the active controller
setting-controller-quorum-request-timeout-ms = how long a controller waits for a response from another controller
setting-replica-lag-time-max-ms = a follower that has not caught up for this long leaves the ISR
setting-replica-lag-max-messages = a follower with more records than this left to fetch leaves the ISR (up to 0.8.2)
setting-replica-fetch-wait-max-ms = how long a leader can hold a follower's fetch when there are no new records
setting-replica-fetch-min-bytes = the leader holds a follower's fetch until it has this many bytes
setting-replica-fetch-max-bytes = maximum size of one partition in a follower's fetch
setting-replica-fetch-response-max-bytes = maximum size of all partitions in a follower's fetch
setting-replica-fetch-backoff-ms = how long a follower waits after a failed fetch of a partition
setting-num-replica-fetchers = connections over which a follower fetches from each leader
setting-num-io-threads = how many requests a broker works on at a time
setting-replica-socket-timeout-ms = how long a follower waits for a connection. Connections open at once here, or not at all. Must be at least `replica.fetch.wait.max.ms`
setting-request-timeout-ms = how long a client waits for a response; the leader waits for its followers for the same time
setting-replica-high-watermark-checkpoint-interval-ms = how often a broker writes its high watermarks to disk
setting-log-flush-interval-messages = flush a log to disk after this many records; by default the operating system decides
setting-flush-messages = flush the topic's logs to disk after this many records
setting-log-flush-interval-ms = flush a log to disk after this time. The broker checks every `log.flush.scheduler.interval.ms`, by default never
setting-flush-ms = flush the topic's logs to disk after this time. The broker checks every `log.flush.scheduler.interval.ms`, by default never
setting-log-flush-scheduler-interval-ms = how often a broker looks for logs to flush because of `flush.ms`; by default never
setting-log-flush-offset-checkpoint-interval-ms = how often a broker writes its recovery points. This is how it notices the failed disk of an empty log directory
setting-log-cleaner-backoff-ms = how often the log cleaner looks at each log directory. This is how a broker notices a failed disk without writes. Highwater cleans no logs
setting-log-dirs = a broker's log directories, such as d1,d2. Each is a disk that can fail on its own. A new replica goes where there are fewest
setting-metadata-log-dir = the directory of the metadata log, by default the first of `log.dirs`. A broker can't run without it
setting-log-dir-failure-timeout-ms = a broker stops if it can't report a failed log directory to the controller for this long
setting-broker-heartbeat-interval-ms = how often a broker sends a heartbeat to the controller
setting-zookeeper-session-timeout-ms = ZooKeeper ends a broker's session after this long without a request
setting-controlled-shutdown-max-retries = how often a stopping broker asks the controller for a controlled shutdown
setting-controlled-shutdown-retry-backoff-ms = how long the broker waits before it asks again
setting-controlled-shutdown-enable = whether a stopping broker first hands over the partitions that it leads
setting-broker-rack = the rack or zone of a broker or controller; Kafka spreads replicas over racks
setting-replica-selector-class = where consumers read: from the leader, or from a replica in their own rack
setting-acks = which replicas a write waits for: none (0), the leader (1), or every in-sync replica (all)
setting-enable-idempotence = number the batches, so that a retry doesn't write a record twice; needs acks=all
setting-batch-size = send a batch when it has this many bytes
setting-linger-ms = how long a batch that is not full waits for more records
setting-max-in-flight-requests-per-connection = requests that can wait for a response at the same time
setting-retries = how often a producer retries a failed batch
setting-retry-backoff-ms = wait before the first retry; doubles with each retry
setting-retry-backoff-max-ms = longest wait before a retry
setting-reconnect-backoff-ms = wait before connecting again; doubles with each failure
setting-reconnect-backoff-max-ms = longest wait before connecting again
setting-delivery-timeout-ms = a record fails if it is not acknowledged in this time, retries included
setting-max-block-ms = how long send() can wait for buffer space or metadata
setting-buffer-memory = bytes of records that can wait to be sent
setting-metadata-max-age-ms = update the metadata after this time, even without an error
setting-metadata-max-idle-interval-ms = how often the controller adds an empty entry to the metadata log, which every broker writes to its disk; 0 for never
setting-metadata-recovery-strategy = whether a client returns to its bootstrap brokers when it can reach none of those that it knows
setting-auto-offset-reset = where a consumer continues if its position is not valid
setting-isolation-level = read_committed reads only up to the last stable offset, and leaves out aborted records
setting-transactional-id = makes the producer write in transactions. A new producer with the same id fences the old one
setting-transaction-timeout-ms = the coordinator aborts a transaction that is open for longer than this
setting-transaction-interval = how long after its first record the application commits a transaction, unless the script begins or commits them
setting-input = the member of a group for which this producer writes one record per processed record
setting-sample = a file that a real program reads as each record's value, with a new id
setting-rewind = whether the member goes back to the inputs of an aborted transaction; Kafka doesn't do that for it
setting-transaction-state-log-replication-factor = replicas of __transaction_state. With fewer brokers, no transaction can start
setting-transaction-state-log-num-partitions = partitions of __transaction_state; only those that hold a transactional id are simulated
setting-transaction-state-log-min-isr = min.insync.replicas of __transaction_state
setting-transaction-max-timeout-ms = the longest transaction.timeout.ms that a producer may ask for
setting-transaction-abort-timed-out-transaction-cleanup-interval-ms = how often a coordinator looks for transactions that have timed out
setting-transaction-partition-verification-enable = a leader asks the coordinator before it opens a transaction in a partition (KIP-890)
setting-transaction-version = 2: each transaction has its own producer epoch, so a late request can't join the next one (KIP-890)
setting-transactions-bump-epochs = the end of a transaction raises the producer's epoch (transaction.version=2)
setting-markers-are-sent-again = a new coordinator sends the markers of every decided transaction
setting-lost-producer-id-is-fatal = INVALID_PRODUCER_ID_MAPPING is fatal for a producer
setting-transaction-calls-time-out = transactional calls throw after max.block.ms
setting-leaderless-markers-are-skipped = a partition without a leader gets no marker (KAFKA-20734)
setting-groups-fence-transactions = offsets in a transaction are refused from a member that was replaced, and hold up the next member (KIP-447)
setting-fetch-min-bytes = the broker holds a fetch until it has this many bytes
setting-fetch-max-wait-ms = how long the broker can hold a fetch
setting-fetch-max-bytes = maximum size of a fetch
setting-max-partition-fetch-bytes = maximum size of one partition in a fetch
setting-client-rack = the consumer's rack, to read from a replica nearby
setting-replication-factor = replicas per partition; Kafka's rules choose the brokers
setting-partitions = number of partitions
setting-replicas = the brokers of each partition, the preferred leader first: [1,2,3] or [[1,2,3],[2,3,1]]
setting-topic = the topic; can be left out if there is only one
setting-partition = the partition to use; by default all of them
setting-rack = the rack or zone of the client's machine: it shares that rack's latency, cuts and failures
setting-rate = records per unit of time, such as 100/s or 30/m; without it, the producer sends only on `produce`
setting-count = how many records to send at that rate in total
setting-start = where the consumer starts: at offset 0, or at the latest offset
setting-record-size = bytes per record: key, value and about 10 bytes of overhead
setting-message-max-bytes = the largest batch, for topics without a limit of their own
setting-max-message-bytes = the largest batch that the leader accepts
setting-max-request-size = the largest request; `send` refuses a larger record
setting-keys = how many keys the records have in turn, or 0 for none; a key decides the partition
setting-log-load-time = how long a starting broker needs to load its logs
setting-log-recovery-rate = how fast a thread rereads logs after an unclean stop, such as 100MB/s; by default that takes no time
setting-num-recovery-threads-per-data-dir = how many logs of a directory are recovered at a time, each at `log.recovery.rate`
setting-disk-size = the room for logs in each log directory, such as 20MB; no limit by default
setting-throttle = throttles the move, like --throttle of kafka-reassign-partitions.sh
setting-leader-replication-throttled-rate = while a broker's listed replicas send more than this, followers outside the ISR get nothing
setting-follower-replication-throttled-rate = while a broker's listed replicas receive more than this, those that are behind don't fetch
setting-leader-replication-throttled-replicas = the replicas that are throttled as leaders
setting-follower-replication-throttled-replicas = the replicas that are throttled as followers
setting-power-loss-takes = which unflushed records are lost with the power: some, chosen at random, or all
setting-fetch-send-time = how long a broker takes to send a fetch response; it reads the records as it sends them
setting-latency = how long a message takes in one direction
setting-jitter = random extra latency, up to this long for each message
setting-bandwidth = bytes per second of a link, such as 1MB/s; no limit by default
setting-wait = when the next broker is restarted: once the last one is back in sync, or this long after it started
setting-by = whether brokers are restarted one at a time, or all brokers of a rack together
setting-eligible-leader-replicas-version = 1: replicas that leave the ISR when it is below min.insync.replicas can still become leader (KIP-966)

## Switches between rules (feature NAME=off)

setting-eligible-leader-replicas = replicas that leave the ISR when it is below min.insync.replicas can still become leader (KIP-966)
setting-maximal-isr = the high watermark also waits for replicas that the leader has only proposed for the ISR (KIP-497)
setting-pending-shrink-counts-old-isr = a replica that is about to leave the ISR counts until the controller agrees (KIP-497)
setting-high-watermark-waits-for-caught-up = the high watermark waits for caught-up replicas outside the ISR (KAFKA-4485)
setting-high-watermark-frozen-below-min-isr = the high watermark is stuck while the ISR is below min.insync.replicas (KIP-966)
setting-at-log-end-is-in-sync = a follower at the leader's log end is never out of sync
setting-isr-join-needs-epoch-start = a follower joins the ISR only at or past the leader epoch's start (KAFKA-7128)
setting-leader-checks-isr-members = a leader checks its metadata before it adds a follower to the ISR (KIP-841)
setting-controller-checks-isr-members = the controller checks every member of a proposed ISR (KIP-841)
setting-isr-members-must-be-active = brokers that are fenced or shutting down can't join an ISR (KIP-841)
setting-isr-members-checked-by-epoch = ISR members are checked by broker epoch (KIP-903)
setting-registration-refused-while-session-lives = a restarted broker can't register before its old session has ended
setting-registration-waits-for-session = a restarted broker can't register before its old session has ended, even if it was already fenced, as after a clean shutdown (4.0)
setting-new-controller-skips-fenced = a new controller gives sessions only to unfenced brokers (KAFKA-19130)
setting-voters-ask-before-elections = controllers ask each other whether they would win before an election (KIP-996)
setting-leader-without-majority-resigns = an active controller without a majority resigns (KAFKA-15489)
setting-replicas-have-directories = the controller knows the log directory of each replica (KIP-858)
setting-last-isr-member-stays-without-elr = without ELR the last member of an ISR stays in it
setting-unclean-leader-is-alone-in-isr = after an unclean election, the leader is the only member of the ISR
setting-new-leader-bumps-leader-epoch = a new leader has a new leader epoch
setting-losing-leader-bumps-leader-epoch = a partition that loses its leader also gets a new leader epoch
setting-dropping-replicas-bumps-leader-epoch = removing replicas raises the leader epoch, even if the leader stays
setting-isr-change-keeps-leader-epoch = ISR changes don't raise the leader epoch (KAFKA-15021)
setting-elr-only-below-min-isr = the ELR is empty while the ISR is large enough (KIP-966)
setting-elr-keeps-its-members = ELR members stay in the ELR through further changes (KIP-966)
setting-elr-takes-only-who-leaves = only replicas that leave the ISR in the same change join the ELR (KIP-966)
setting-unclean-shutdown-leaves-elr = a broker that returns after an unclean shutdown leaves the ELR (KIP-966)
setting-last-known-leader-is-noted = the controller remembers a partition's last leader (KIP-966)
setting-last-known-leader-may-lead = if ISR and ELR are empty, the last known leader can become leader again (KIP-966)
setting-truncates-on-fetch = followers truncate when a fetch shows that their log diverges (KIP-595)
setting-truncation-asks-own-epochs = a follower looks up the leader's epoch in its own log before it truncates (KIP-279)
setting-starts-at-log-end = a follower with leader epochs starts at its log end, not at its high watermark (KIP-595)
setting-controller-checks-partition-epoch = the controller refuses proposals that were made from an older state of the partition
setting-unfencing-elects-leaders = when an eligible broker is unfenced, partitions without a leader get one
setting-duplicates-are-recognised = a batch of an idempotent producer that is already in the log is not appended again
setting-ignores-newer-batches = a follower ignores batches newer than its own leader epoch (KAFKA-18723)
setting-reassignment-needs-added-only = a reassignment is complete once the added replicas are in the ISR (KAFKA-19975)
setting-exponential-backoff = the wait before a retry grows exponentially (KIP-580)
setting-kraft = the controllers keep their own metadata log. When off, ZooKeeper keeps it and a broker is the controller (KIP-500)
setting-alter-partition = leaders ask the controller for ISR changes instead of writing them to ZooKeeper (KIP-497)
setting-control-requests-carry-broker-epoch = requests from a controller in a broker carry the receiver's broker epoch (KIP-380)
setting-isr-changes-are-notified = leaders that write ISRs to ZooKeeper notify the controller (0.9)
setting-elects-in-assignment-order = a controller in a broker elects in assignment order, not in ISR order (0.8.2)
setting-takeover-removes-dead-replicas = a broker that becomes the controller removes dead brokers from every ISR (2.3)
setting-isr-is-never-emptied = with ZooKeeper, the last member stays in the ISR even if unclean election is allowed (1.1)
setting-lag-by-time-only = only the time decides whether a follower lags, not replica.lag.max.messages (KIP-16)
setting-caught-up-by-previous-fetch = a follower that reaches the log end of its previous fetch counts as caught up at that time (KAFKA-4485)
setting-isr-checked-twice-a-lag = leaders look for lagging members twice per replica.lag.time.max.ms (0.10.2)
setting-min-isr-capped-by-replicas = min.insync.replicas is capped at the number of replicas (3.7)
setting-acks-all-waits-for-high-watermark = acks=all waits for the high watermark, not for a count of replicas (0.8.2)
setting-acks-are-all-one-or-none = acks is 0, 1 or all, not any number of replicas (KAFKA-1697)
setting-leader-epoch-cache = logs know where each leader epoch starts, so followers don't need to truncate to their high watermark (KIP-101)
setting-epoch-entry-on-election = a new leader records the start of its epoch at once, not with its first record (KAFKA-7415)
setting-older-epoch-ends-at-first-entry = if an epoch is older than all epochs in a log, its end is where the first of them starts (2.0.1)
setting-requests-fenced-by-leader-epoch = fetches carry the leader epoch, and a broker in another epoch refuses them (KIP-320)
setting-consumers-check-positions = a consumer checks its position against a new leader's log (KIP-320)
setting-latest-offset-waits-for-epoch-start = the latest offset is not available until the high watermark reaches the start of the epoch (KIP-207)
setting-consumers-read-from-followers = consumers can read from followers (KIP-392)
setting-follows-anew-in-every-epoch = a follower starts over in every leader epoch (2.1)
setting-follows-anew-after-skipped-epoch = a follower starts over at least after a leader epoch that it missed (2.0.1)
setting-survives-out-of-range = a broker whose log is longer than its leader's truncates instead of stopping (2.0.1)
setting-errors-name-the-leader = an error response names the current leader (KIP-951)
setting-isr-in-ascending-order = leaders propose ISRs in ascending order, not in the order in which replicas joined (4.2)
setting-unclean-election-by-config = unclean.leader.election.enable also works in KRaft (KAFKA-12670)
setting-last-known-leader-noted-on-loss = the controller notes the last leader when it is lost, not when the ISR is empty (KAFKA-19522)
setting-last-known-leader-must-be-acceptable = the last known leader is elected only if it can lead; 4.0 doesn't check that
setting-heartbeats-time-out-within-session = a heartbeat without a response is given up before the session ends (KAFKA-14392)
setting-heartbeats-time-out-after-interval = a heartbeat is given up after one interval; if off, after half a session
setting-sessions-checked-periodically = the controller looks for ended sessions periodically; if off, it notices each at once
setting-commits-answer-metadata-fetches = with several controllers, brokers learn of a change at once; if off, up to 500 ms later (KIP-1166)
setting-lost-election-waits-for-timeout = a controller that has lost an election waits for its timeout; if off, for a random backoff
setting-producers-have-delivery-timeout = a batch fails after delivery.timeout.ms; if off, after waiting unsent for request.timeout.ms (KIP-91)
setting-many-in-flight-are-refused = a producer that is idempotent by default may not have more than 5 requests in flight; if off, it is then not idempotent
setting-producers-retry-after-gap = an idempotent producer retries a batch when the leader lacks the earlier ones; if off, the batch fails (KIP-360)
setting-producers-report-timeouts = a batch whose last request gets no response fails with REQUEST_TIMED_OUT; if off, with NETWORK_EXCEPTION
setting-producers-halve-batches = a batch that is too large is halved until it fits; if off, it is sent again until it times out
setting-accepted-isr-advances-high-watermark = the high watermark advances as soon as the controller accepts a smaller ISR; if off, with the next write or fetch
setting-elects-most-up-to-date = the controller elects the ISR member with the longest log, according to heartbeats; no version of Kafka does this
setting-known-metadata-keep-proposal = a possible fix: metadata that the leader already knows leave its proposed ISR in place
setting-leader-learns-minimum-first = a possible fix: the leader applies a new min.insync.replicas before any later ISR
setting-elr-drops-removed-replicas = a possible fix: a replica that is removed from the partition leaves the ELR
setting-retention-ms = how old a segment's last record may get before the segment is deleted; -1 for no limit
setting-retention-bytes = how many bytes of a partition are kept at least, in whole segments; -1 for no limit
setting-segment-ms = after how long a new segment is started
setting-segment-bytes = how large a segment may get
setting-file-delete-delay-ms = how long a deleted segment still takes room on the disk
setting-log-retention-ms = retention.ms of topics that don't set it
setting-log-retention-minutes = the same in minutes, unless log.retention.ms is set
setting-log-retention-hours = the same in hours, unless one of the other two is set
setting-log-retention-bytes = retention.bytes of topics that don't set it
setting-log-retention-check-interval-ms = how often a broker looks for segments to delete
setting-log-roll-ms = segment.ms of topics that don't set it
setting-log-roll-hours = the same in hours, unless log.roll.ms is set
setting-log-segment-bytes = segment.bytes of topics that don't set it
setting-log-segment-delete-delay-ms = file.delete.delay.ms of topics that don't set it
setting-offsets-topic-replication-factor = how many replicas __consumer_offsets is created with
setting-offsets-topic-num-partitions = how many partitions __consumer_offsets has; a group's name decides which one holds it
setting-offsets-commit-timeout-ms = how long a coordinator waits for a group's commit to be replicated
setting-group-initial-rebalance-delay-ms = how long a group that was empty waits for more members
setting-group-consumer-session-timeout-ms = with group.protocol=consumer, how long a member may be silent before it is removed
setting-group-consumer-heartbeat-interval-ms = with group.protocol=consumer, how often members send heartbeats
setting-group-id = the consumer's group, whose members share the partitions and commit offsets
setting-group-instance-id = makes the member static: it keeps its partitions if it returns within its session (KIP-345)
setting-group-protocol = how the group rebalances: `classic` stops every member, `consumer` moves single partitions (KIP-848)
setting-session-timeout-ms = how long a member may be silent before it is removed from its group
setting-group-min-session-timeout-ms = the shortest session.timeout.ms that a member may ask for
setting-ack-timeout-ms = how long the leader waits for its followers, if that isn't request.timeout.ms; librdkafka calls it request.timeout.ms
setting-heartbeat-interval-ms = how often a member sends heartbeats; their answers tell it of rebalances
setting-max-poll-interval-ms = how long the application may take between two polls before the member leaves its group
setting-max-poll-records = the most records that one poll returns
setting-enable-auto-commit = whether the client commits offsets by itself; if not, the application does after each poll
setting-auto-commit-interval-ms = the time between automatic commits
setting-default-api-timeout-ms = how long commitSync tries before it gives up
setting-client = the client library, with its defaults, its names for settings and its rules
setting-commit = when the application commits offsets itself: after processing a poll's records, before, only when told to, or in the transaction of its output
setting-commit-epoch = whether a committed offset holds the leader epoch, so that the next member notices a truncation
setting-process-time = how long the application works on one record
setting-poll-timeout = the timeout that the application passes to poll
setting-enable-auto-offset-store = librdkafka: whether a record counts for the next commit once it is handed out, or only once it is processed
setting-new-group-coordinator = the group coordinator appends whatever the size of the ISR, and all its answers wait for the high watermark (4.0)
setting-commits-wait-for-high-watermark = a group's commit is acknowledged only once the high watermark has passed it
setting-offsets-topic-needs-its-replicas = __consumer_offsets isn't created with fewer replicas than asked for (KIP-115)

## Statements and actions of the script language, as the editor explains them

# $values, $default
word-default = { $values }; default { $default }
word-is-default = the default: { $help }
word-highwater = version of the script language
word-kafka = the Kafka version to simulate
word-seed = another number gives other random results
word-brokers = brokers and their settings: brokers 1..3 key=value
word-broker = brokers and their settings: brokers 1..3 key=value
word-zookeeper = settings of ZooKeeper, for Kafka versions that need it
word-controller = settings of the controller
word-controllers = several controllers that elect the active one: 101..103
word-cluster = settings of every broker and of the controller
word-feature = features of the cluster
word-topic = a topic: topic orders replicas=[1,2,3]
word-producer = a producer: producer web acks=all rate=100/s
word-consumer = a consumer: consumer audit
word-program = your own program, which `highwater cluster` runs: program app
word-network = every link
word-link = one link: link broker 1 <-> broker 2 latency=50ms
word-startup = how a broker starts, such as the time to load its logs
word-at = what happens, and when: at 2s crash broker 2
word-run = when the run ends
word-expect = a check of the result: expect leader of orders/0 = 3 at 12s
word-ask = a question to the reader: ask "Who leads?" broker 3 at 5s
word-crash = kill the process; written data survives (kill -9)
word-power-loss = cut the power of the machine; unflushed data can be lost
word-stop = shut down cleanly: the broker first hands over the partitions that it leads
word-start = start the process again
word-restart = stop a broker or a client, and start it again: restart broker 2
word-note = words for the reader, which change no run: note "Look at broker 1."
word-pause = freeze the process, as during a long garbage collection
word-resume = end the pause
word-wipe = give a broker that is down an empty disk
word-truncate = truncate a log of a broker that is down: truncate orders/0 to 5 on broker 2
word-delete = delete a topic, or make a stopped broker start as after a crash: delete clean-shutdown file of broker 2
word-roll = restart brokers one after another: roll brokers 1..5
word-fail = the disk of a log directory fails: fail log dir d1 of broker 2
word-replace = an empty disk for a log directory, used after the broker's next start
word-fill = other files take all the room: fill disk of broker 2
word-free = make room, for the broker's next start: free disk of broker 2
word-cut = hold messages back until the link is healed: cut broker 1 -> broker 2
word-heal = make a link, a disk, a broker or a consumer work as usual again
word-slow = make a link, a disk, a broker or a consumer slow: slow disk of broker 2 latency=200ms
word-elect = elect leaders: elect preferred orders/0
word-reassign = move replicas: reassign orders/0 [4,5]
word-set = change a setting while the cluster runs
word-unset = set a setting back to its default
word-produce = send records now
word-rate = change the rate: rate web 50/s, rate web off
word-consume = let a stopped consumer read again
word-commit = a member of a group commits its offsets, or a producer its transaction
word-begin = a transactional producer begins a transaction
word-abort = a transactional producer aborts its transaction
word-create = create a topic
word-grow = add partitions to a topic: grow topic orders to 6
word-next-for = undo it after this long
word-next-until = undo it at this time
word-next-every = repeat it until the run ends
word-next-until-repeats = stop repeating at this time
word-next-from = start this client later
word-next-time = a time, such as 500ms, 2s or 1m30s
word-next-broker = one broker, by its number
word-next-brokers = several brokers, by their numbers
word-next-broker-id = a broker of this script
word-next-all-brokers = all brokers of this script
word-next-leader = the broker that is a partition's leader at that time
word-next-follower = a partition's first in-sync follower at that time
word-next-followers = all of a partition's followers at the start
word-next-coordinator = the broker that is a group's coordinator at that time
word-next-group = a consumer group, by its group.id
word-next-rack = all nodes of one rack
word-next-racks = all nodes of several racks
word-next-controller = the active controller, or one by its number
word-next-controllers = several controllers, by their numbers
word-next-zookeeper = the ZooKeeper ensemble
word-next-producer = a producer, by its name
word-next-consumer = a consumer, by its name
word-next-program = your own program
word-next-all = everyone else, or every link
word-next-both = the link to another node, in both directions
word-next-one-way = the link to another node, in this direction only
word-next-by = make it so many times as slow
word-next-disk = the disks of a broker
word-next-log = one log directory of a broker
word-next-dir = a directory of log.dirs comes next
word-next-clean-shutdown = a stopped broker then starts as after a crash
word-next-file = the file that a clean shutdown leaves
word-next-of = what it belongs to comes next
word-next-on = a broker comes next
word-next-in = a partition comes next
word-next-to = a number comes next
word-next-at = check it at this time, not at the end
word-next-topic = a topic, by its name
word-next-cluster = the default of the whole cluster
word-next-transaction = the transaction of a producer
word-next-preferred = elect the first replica
word-next-unclean = elect any running replica, even if records are lost
word-next-cancel = stop a reassignment
word-next-replicas = the brokers that have a partition's replicas, or get them
word-next-partitions = how many partitions the topic has afterwards
word-next-offset = the offset at which the log ends afterwards
word-next-rate = records per second
word-next-off = stop sending
word-next-records-sent = how many records are sent
word-next-request = a kind of request of your program
word-next-responses = the responses, not the requests
word-next-version = a version of Kafka
word-next-name = a name of your choice
word-next-acks-all = wait for all in-sync replicas
word-next-acks-1 = wait for the leader only
word-next-acks-0 = don't wait for a response
word-next-records = a count of records: records lost = 0
word-next-comparison = how the result compares with your value
word-next-expected = the value that you expect
word-next-limit = your limit; a run that exceeds it is not green
word-next-question = your question, in quotes
word-next-note = your note, in quotes
word-measure-produced = records that were sent
word-measure-acknowledged = records whose write succeeded
word-measure-refused = records that failed, other than by a timeout
word-measure-timed-out = records that may or may not be in the log
word-measure-pending = records without a response yet
word-measure-lost = acknowledged records that were lost
word-measure-duplicated = extra copies of records
word-measure-failed-but-present = records that failed, yet are in the log
word-measure-lost-values = the set of lost records, counted from 0
word-measure-duplicated-values = the set of duplicated records, counted from 0
word-measure-errors = the errors that a client got
word-measure-acks = a producer's setting `acks`
word-measure-leader = the leader of a partition
word-measure-leader-epoch = the leader epoch of a partition
word-measure-partition-epoch = the epoch of a partition's metadata
word-measure-isr = the in-sync replicas of a partition
word-measure-elr = the eligible leader replicas of a partition
word-measure-replicas = the replicas of a partition
word-measure-isr-size = how many replicas are in sync
word-measure-high-watermark = the offset up to which records are committed
word-measure-log-end = the offset at which a log ends
word-measure-truncated = records that were removed from logs
word-measure-leaderless = how long a partition had no leader
word-measure-leaders = how many partitions a broker is the leader of
word-measure-unclean-elections = how many unclean elections there were
word-measure-diverged = committed offsets at which replicas differ
word-measure-position = the next offset that a consumer reads
word-measure-read = records that a consumer read
word-measure-at-risk = acknowledged records that may still be lost
word-measure-processed = records that a group processed
word-measure-skipped = records that a group went past
word-measure-repeated = records that a group processed again
word-measure-committed-offset = the offset that a group has committed
word-measure-lag = how many records a group is behind
word-measure-rebalances = how many rebalances a group had
word-measure-last-known-leader = the last leader of a partition that has none
word-measure-reordered = records that were written after a later one
word-measure-aborted = records whose transaction was aborted
word-measure-hanging = records whose transaction never ended
word-measure-hidden = records that are committed, but invisible
word-measure-exposed = records that are visible without a commit
word-measure-last-stable-offset = the offset up to which transactions have ended
word-measure-written = inputs that are in a group's output
word-measure-written-again = inputs that are in the output more than once
word-measure-unwritten = inputs that never reached the output
word-measure-write-outage = a producer's longest outage
word-measure-read-outage = the longest outage of a consumer or a group
word-measure-p99-latency = the time within which 99% of writes were acknowledged
word-measure-max-latency = the longest wait for an acknowledgement
word-measure-max-lag = a group's highest lag during the run
word-absent-new-broker = adding a broker during a run
word-instead-new-broker = have it from the start, as in `brokers 1..4`, and give it replicas later: `at 10s reassign orders/0 [1,2,4]`
word-absent-no-broker = removing a broker from the cluster
word-instead-no-broker = move its replicas away with `reassign orders/0 [1,2]`, and then `stop broker 3`
word-absent-versions = changing Kafka's version during a run
word-instead-versions = choose one version with `kafka 3.9`; for the restarts, write `roll all brokers`
word-absent-offsets = changing a group's offsets by hand
word-instead-offsets = start a new group later: `consumer replay group.id=replay auto.offset.reset=earliest from 10s`
word-absent-packets = the loss of single packets
word-instead-packets = cut the link briefly and often: `cut broker 2 <-> all for 500ms every 2s`
word-absent-corruption = corrupt files
word-instead-corruption = crash the broker, and then `truncate orders/0 to 5 on broker 2` or `wipe broker 2`
word-absent-clocks = clocks that differ
word-instead-clocks = to let a session expire, write `pause broker 2 for 20s`
word-absent-compaction = log compaction
word-instead-compaction = to delete old records, write `set topic orders retention.ms=10s`
word-absent-quotas = quotas of clients
word-instead-quotas = lower a rate with `rate web 5/s`, or throttle a move: `reassign orders/0 [2,3] throttle=1MB/s`
word-absent-security = certificates and permissions
word-instead-security = keep the node from connecting: `cut producer web <-> all`
word-absent-records = deleting records by hand
word-instead-records = let retention delete them: `set topic orders retention.ms=1s`
word-instead-grow = to add partitions, write `grow topic orders to 6`
word-instead-replace = write three actions: `crash broker 2`, `wipe broker 2` and `start broker 2`
word-instead-disk = give the broker `log.dirs=d1`, and write `fail log dir d1 of broker 2`
word-instead-rebalance = for a group, write `restart consumer audit`; for leaders, `elect preferred`
word-instead-flap = repeat a fault: `cut broker 2 <-> all for 5s every 15s`
word-absent-bandwidth = changing a link's bandwidth during a run
word-instead-bandwidth = set it from the start: `link broker 2 <-> all bandwidth=50kB/s`; or delay the link with `slow`
word-absent-client-settings = changing a client's settings during a run
word-instead-client-settings = stop the client, and declare another that ends with `from 30s`. For its pace, there are `rate` and `slow`
word-absent-topics = a client with several topics
word-instead-topics = declare one client for each topic, with `topic=orders`
word-instead-members = give each its own line: `consumer c2 group.id=billing from 30s`
word-instead-group = an action takes one member of the group, such as `consumer audit`
word-instead-elect = write `elect unclean` or `elect preferred`
word-instead-destroy = write `crash broker 2`, and `wipe broker 2` for the loss of its disks

## Comparison with other ways to replicate a log

compare-own-acks = acks={ $acks } by producer
compare-quorum = Majority quorum (Raft)
compare-isr = Kafka's ISR
compare-asynchronous = Primary/backup, asynchronous
compare-synchronous = Primary/backup, synchronous
compare-not-for-raft = `{ $action }` does nothing to Raft, which has nothing like it
compare-monitor-fault = `{ $action }` affects Kafka's controller and the monitor of primary and backups; Raft has neither
# $producer, $partitions
compare-share = producer { $producer } writes to { $partitions } partitions; with Raft it sends one record in { $partitions } to this one
compare-other-partitions = messages include those of all { $count } partitions
compare-cut-short = a run reached its limit of events at { $time }, and its figures end there
compare-no-consumers = consumers are left out, and their fetches are not counted
compare-scheme = scheme
# $partition, $brokers, $records, $length, $seed
compare-title = { $partition } with copies on brokers { $brokers }: { $records } records in { $length }, seed { $seed }
compare-written = * as the script says
compare-column-acked = acked
compare-column-refused = refused
compare-column-timed-out = timed out
compare-column-pending = pending
compare-column-lost = lost
compare-column-stalled = stalled
compare-column-p50 = p50
compare-column-p99 = p99
compare-column-messages = msgs/rec
compare-column-copies = copies

## Errors and warnings about a script: what is wrong

problem-unclosed-quote = this quote is not closed
problem-unclosed-bracket = this `[` has no `]`
problem-curly-quote = `{ $found }` is a curly quote
problem-full-width = `{ $found }` is a full-width character
problem-sign-in-value = `{ $found }` is part of this value
problem-invisible = there is an invisible character here, { $code }
problem-second-block = this is a Markdown fence, and a script can have only one block
problem-crowded-fence = a statement is on the same line as a Markdown fence
problem-id-too-large = `{ $found }` is too large: the largest id is 65535
problem-unknown-statement = no statement begins with `{ $word }`
problem-missing = { $wanted } is missing here
# $wanted, $found
problem-wrong = { $wanted } was expected, not `{ $found }`
problem-unexpected = `{ $found }` doesn't belong here
problem-unknown-action = there is no action `{ $word }`
problem-unknown-measure = `expect` can't check `{ $words }`
problem-too-long = `{ $found }` is too long: the limit is 1000h
problem-bad-duration = `{ $found }` is not a time
problem-for-does-not-go = `{ $word }` can't have a `for`
# $word, $clause
problem-clause-does-not-go = `{ $clause }` doesn't go with this `{ $word }`
problem-rephrase = a script says `{ $found }` in other words
problem-not-modelled = Highwater doesn't model { $what }
problem-role-of-what = `{ $found }` needs `of`, and what it belongs to
problem-ends-before-start = this must be later than the action's own time, { $start }
problem-rounds-overlap = the time after `every` must be longer than { $length }
# $count, $limit
problem-too-many-rounds = this line would happen { $count } times: the limit is { $limit }
problem-role-needs-time = a role can move to another broker, so only an action can name it
problem-role-may-have-moved = `{ $node }` goes by the start of the run, and an earlier action can have changed that
problem-role-is-vacant = `{ $node }` names nothing in this cluster
problem-uneven-log-dirs = with a role, all brokers must list their log directories in the same order
problem-slow-needs-group = only a member of a group processes records, and consumer `{ $name }` has no group
problem-no-time-to-multiply = consumer `{ $name }` takes no time for a record, so a factor changes nothing
# $thing, $name
problem-unknown-name = there is no { $thing } `{ $name }`
problem-unknown-rack = there is no rack `{ $name }`
problem-no-racks = the cluster has no racks
# $thing, $name, $line
problem-duplicate-name = line { $line } already has a { $thing } `{ $name }`
# $word, $line
problem-duplicate-statement = `{ $word }` is already on line { $line }
# $name, $thing
problem-illegal-name = a { $thing } can't be called `{ $name }`
# $topic, $partition
problem-only-partition = topic `{ $topic }` has no partition { $partition }, only partition 0
# $topic, $partition, $last
problem-no-such-partition = topic `{ $topic }` has no partition { $partition }, only 0 to { $last }
problem-needs-topic = the topic is missing here, because the script has several
problem-no-topic-yet = there is no topic to work with
# $verb, $thing
problem-not-possible-for = `{ $verb }` doesn't work on this { $thing }
problem-rack-without-brokers = `{ $verb }` works on brokers, and this rack has only controllers
problem-self-link = a link needs two different ends
problem-too-many-partitions = there are too many partitions: the limit is { $limit }
problem-too-many-links = there are too many links: the limit is { $limit }
# $wanted, $limit
problem-too-many-records = there are too many records ({ $wanted }): the limit is { $limit }
# $limit, $thing
problem-too-many = there are too many { $thing }s: the limit is { $limit }
problem-unknown-key = there is no setting `{ $key }`
# $key, $java
problem-other-name = `{ $key }` is librdkafka's name for `{ $java }`
problem-of-other-client = `{ $key }` is a setting of librdkafka, and this client isn't one
# $key, $statements
problem-key-not-here = `{ $key }` is not a setting of { $statements }
# $key, $wanted, $value
problem-bad-value = `{ $key }` must be { $wanted }, not `{ $value }`
problem-duplicate-key = `{ $key }` is set twice
problem-not-dynamic = `{ $key }` can't be changed while the cluster is running
problem-not-per-broker = `set broker` changes only the rates of throttles; use `set cluster` for `{ $key }`
# $key, $wanted, $value
problem-unused-value = `{ $key }` is ignored: it must be { $wanted }, not `{ $value }`
# $key, $missing
problem-half-throttle = `{ $key }` throttles nothing unless you also set `{ $missing }`
# $topic, $count
problem-no-growth = `{ $topic }` can only grow: write a number of partitions above { $count }
problem-internal-topic-stays = Highwater can't grow or delete `{ $topic }`: name one of your own topics
problem-topics-stay-with-zookeeper = growing and deleting topics is only simulated with KRaft: use `kafka 4.0` or later
# $key, $until
problem-removed-key = Kafka no longer has `{ $key }`: { $until } was the last version with it
problem-ignored-key = Kafka has `{ $key }`, but Highwater doesn't simulate it
problem-harmless-keys = not simulated, so a real cluster's result may differ: { $keys }
# $kafka, $key, $since
problem-key-since = Kafka { $kafka } has no `{ $key }`: it was added in Kafka { $since }
# $kafka, $key, $until
problem-key-until = Kafka { $kafka } has no `{ $key }`: Kafka { $until } was the last version with it
# $replicas, $brokers
problem-too-few-brokers = { $replicas } replicas need { $replicas } brokers, but there are only { $brokers }
problem-replica-twice = broker { $broker } is listed twice
problem-uneven-replicas = every partition of a topic must have the same number of replicas
# $lists, $partitions
problem-partitions-disagree =
    { $lists ->
        [one] `replicas` lists { $lists } partition, not { $partitions }
       *[other] `replicas` lists { $lists } partitions, not { $partitions }
    }
problem-replicas-and-factor = `replicas` already says how many replicas there are
# $min, $replicas
problem-min-isr-beyond-replicas = { $min } is more than the number of replicas ({ $replicas }): Kafka uses { $replicas }
# $min, $replicas
problem-min-isr-refuses-writes = { $min } is more than the number of replicas ({ $replicas }): before 3.7, Kafka refuses every write with acks=all
problem-after-end = this is after the end of the run
problem-after-note = a note ends with its closing quote
problem-empty-note = this note is empty
# $length, $limit
problem-long-note = this note has { $length } characters, and the limit is { $limit }
problem-second-note = line { $line } already has a note at this time
problem-broker-is-running = this has no effect: broker { $broker } is running at that time
problem-no-topic = there is no topic, so nothing is replicated
problem-sends-nothing = this producer sends nothing
# $broker
problem-lone-broker = this is a single broker, number { $broker }
# $partition
problem-same-rack = replicas of partition { $partition } share a rack, and another rack has none
problem-min-isr-of-brokers = with ELR, Kafka ignores min.insync.replicas of brokers
problem-two-controllers = two controllers tolerate no failure: without either one there is no majority
problem-language-version = version { $found } of the script language doesn't exist, only version 1
problem-no-controller-here = Kafka { $kafka } has no separate controller: one of the brokers is the controller
problem-one-log-dir-here = Highwater simulates one log directory per broker for Kafka { $kafka }
problem-no-zookeeper-here = Kafka { $kafka } doesn't use ZooKeeper
problem-unknown-generation = Highwater doesn't know Kafka { $version }
problem-wrong-subject = this needs a { $thing }
problem-needs-subject = the { $thing } is missing here
problem-needs-partition = topic `{ $topic }` has several partitions: name one of them
problem-needs-broker = the broker is missing here, such as `on broker 2`
problem-no-broker-here = this is the same on every broker: leave out `on broker`
problem-no-time-here = this is only known at the end of the run: leave out `at`
problem-wrong-comparison = this comparison doesn't fit: `<` and `>` compare numbers and times, `include` and `exclude` are for lists and errors
problem-needs-time = `{ $words }` is a time: write it with its unit, such as 200ms or 15s
problem-needs-records = `{ $words }` counts records: write a number, such as 500
problem-below-zero = no run has less than 0: write `<=`
problem-outage-too-short = only a wait of more than 1 s is an outage: write 1s or more, or limit `max latency`
# $name, $group
problem-limit-of-member = `{ $name }` is a member, and its group is measured as a whole: write `of group { $group }`
problem-nobody-to-limit = the script has no { $thing } to measure
# $time, $end
problem-checked-after-end = this can't be checked at { $time }: the run ends at { $end }
problem-unknown-error = Highwater doesn't know the error `{ $name }`, so it can't check this
problem-idempotence-needs-acks-all = an idempotent producer needs `acks=all`
problem-idempotence-needs-retries = an idempotent producer needs retries
problem-idempotence-needs-few-in-flight = an idempotent producer can have at most 5 requests in flight
problem-idempotence-turned-off = with more than 5 requests in flight this producer isn't idempotent, so a retry can write records twice or out of order
problem-delivery-timeout-too-short = `delivery.timeout.ms` must be at least `linger.ms` plus `request.timeout.ms`
problem-fetch-wait-beyond-lag = `replica.fetch.wait.max.ms` must not exceed `replica.lag.time.max.ms`
problem-fetch-wait-beyond-socket-timeout = `replica.fetch.wait.max.ms` must not exceed `replica.socket.timeout.ms`
# $replicas, $brokers
problem-no-offsets-topic = no group can work: `__consumer_offsets` needs { $replicas } brokers, but there are only { $brokers }
problem-needs-group = `{ $what }` has no effect on a consumer without a group
problem-program-does-not-run = program `{ $name }` doesn't run here, so the result says nothing about it
problem-not-seen-of-program = `{ $words }` can't be checked for a program, because brokers don't see it
problem-only-of-script = `{ $words }` covers only the script's own clients, not the program
problem-counts-script-too = this also counts the script's producers. For the program alone, write `records of { $name } acknowledged`
problem-mixed-protocols = a group with both protocols isn't simulated, so all members of `{ $group }` use that of the first
problem-no-consumer-protocol = Kafka { $kafka } doesn't have `group.protocol=consumer`, so this member uses `classic`
problem-commits-twice = `commit` replaces automatic commits: remove it or `enable.auto.commit=true`
problem-client-of-offsets-topic = `__consumer_offsets` belongs to the group coordinators: give this client another topic
problem-client-of-transactions-topic = `__transaction_state` belongs to the transaction coordinators: give this client another topic
# $partition, $used
problem-unused-transactions-partition = partition { $partition } of `__transaction_state` holds no transactional id, so it isn't simulated; these are: { $used }
# $replicas, $brokers
problem-no-transactions-topic = no transaction can start: `__transaction_state` needs { $replicas } brokers, but there are only { $brokers }. Lower `transaction.state.log.replication.factor`
problem-transactions-need-idempotence = a real producer with `transactional.id` doesn't start with this setting, because it rules out idempotence; here the producer has no transactions
problem-needs-transactions = `{ $what }` does nothing for a producer without transactions; it needs a `transactional.id`, and idempotence
# $library, $key
problem-library-lacks = { $library } has nothing like `{ $key }`, so the script runs without it. Remove it, or choose another `client`
problem-follows-input = `{ $what }` doesn't go with `input`: this producer writes, commits, stops and crashes with its member
problem-bad-input = `input` names a consumer that has a `group.id` and no other output
problem-output-loop = this output would come back as its own input; write it to another topic
problem-no-transactional-output = `commit=transaction` needs a producer that has a `transactional.id` and this consumer as its `input`
problem-session-too-short = Kafka lets no member join with a session below `group.min.session.timeout.ms={ $least }`; raise the one or lower the other
problem-heartbeat-beyond-session = a real consumer doesn't start unless `heartbeat.interval.ms` is below `session.timeout.ms`
problem-set-by-brokers = with `group.protocol=consumer`, a real consumer doesn't start with `{ $key }`; set `group.consumer.{ $key }` on the brokers
# $partition, $used
problem-unused-offsets-partition = partition { $partition } of `__consumer_offsets` holds no group, so it isn't simulated; these are: { $used }

## Errors and warnings about a script: what to write instead

fix-nodes = `broker 2`, `leader of orders/0`, `rack a`, `controller`, `zookeeper`, `producer web`, `consumer audit` or `all`
fix-run-program = run `highwater cluster FILE -- COMMAND`
fix-seen-of-program = check `records acknowledged`, `records lost` or `records at risk`
fix-rack-line = put brokers into a rack: `brokers 1..2 broker.rack={ $name }`
fix-racks = the racks are: { $names }
fix-zone = Kafka calls a zone or data centre a rack: write `rack a`
fix-say-when = say when it happens: `at 2s { $word } ...`
fix-did-you-mean = did you mean `{ $name }`?
fix-statements = a line starts with { $statements }
fix-actions = the actions are { $actions }
fix-measures = it can check { $words }
fix-longest = write a shorter time
fix-invisible = delete it, or type the word again
fix-second-block = keep one block; for a whole document, use `highwater docs` or `highwater lesson`
fix-crowded-fence = delete the fence
fix-secret = `***` hides a password or a key. Delete it: no run needs it
fix-smaller-ids = ids go up to 65535: number the brokers from 1 instead
fix-run-longer = choose an earlier time, or write `run { $time }`
fix-take-down-first = take it down first, such as with `crash broker { $broker }`
fix-replication-factor = for { $count } replicas, write `replication.factor={ $count }`
fix-say-unit = add the unit, such as `{ $found }s`
fix-say-rate = add the unit: `{ $found }/s`
fix-units = write a unit such as ms, s, m, h or d: `300ms`, `1.5s`, `1m30s`
fix-key-value = write settings as `key=value`
fix-left-over = delete it, or begin a new line; settings are written as `key=value`
fix-timing = an `at` line can end with `for 5s` or `until 20s`, and then with `every 30s`
fix-such-as = for example, write `{ $words }`
fix-slow-from-start = write an action: `at 0s slow leader of orders/0 <-> all latency=50ms`
fix-name-the-node = name the broker or the rack, such as `broker 2` or `rack a`; to end a fault, write `for 20s`
fix-leave-out = leave it out
fix-until-is-instant = `until` takes an instant of the run; for a length, write `for`
fix-longer-every = `every` counts from one start to the next, and the fault must end in between
fix-fewer-rounds = repeat it less often: `every { $time }`
fix-longer-run = make the run longer
fix-inner-quotes = remove the rest; for quotes within a note, write “ and ”
fix-shorter-note = shorten it, or move a part to a note at another time
fix-join-notes = join the two notes, or choose another time
fix-more-brokers = add brokers
fix-delivery-timeout = raise it, or lower `request.timeout.ms`, which is 30 s by default
fix-lists = give each partition its list, or write one list for all: `replicas=[1,2,3]`
fix-belongs = put it on a line that starts with { $statements }
fix-idempotence-off = to have more, add `enable.idempotence=false`
fix-idempotence-left-out = without `enable.idempotence`, Kafka turns it off by itself
fix-names = use letters, digits, `.`, `_` and `-`, at most 249 characters
fix-instead = use `{ $instead }` instead
fix-of-other-client = add `client=librdkafka`
fix-three-controllers = use three, such as `controllers 101..103`
fix-topic-name = `topic=NAME`
fix-topic-line = `topic orders replicas=[1,2,3]`
fix-add-rate = add a rate, such as `rate=50/s`, or have it send with `produce`
fix-min-isr-of-controller = set it for the whole cluster, `controller min.insync.replicas={ $min }`, or for the topic
# $partitions, $factor
fix-spread = let Kafka spread them over the racks: `partitions={ $partitions } replication.factor={ $factor }`
fix-no-controller-here = write its settings on `brokers`, and those of the metadata store on `zookeeper`; the broker with the lowest id becomes the first controller
fix-one-log-dir-here = choose Kafka 3.7 or later, in KRaft mode, to have several (KIP-858)
fix-no-zookeeper-here = write `controller`
fix-generations = choose one of { $versions }
fix-offsets-replicas = add brokers, or `cluster offsets.topic.replication.factor={ $brokers }`
fix-group-id = add `group.id=NAME` to the consumer

## What a script should have at some place, as part of an error

wanted-statement = a statement
wanted-duration = a time
wanted-number = a whole number
wanted-version = a version such as 4.3
wanted-rate = a rate such as 100/s, at most 100000/s, or `off`
wanted-name = a name
wanted-key = the name of a setting
wanted-setting = `key=value`
wanted-value = a value
wanted-broker-ids = the number of a broker, or several such as 1..3
wanted-broker-id = the number of a broker
wanted-records = a number of records from 1 to 1000000
wanted-node = a node
wanted-arrow = `->` or `<->`
wanted-slowness = `by 10`, or a link such as `<-> all latency=200ms`,
wanted-action = an action
wanted-election-kind = `preferred` or `unclean`
wanted-topic = the name of a topic
wanted-partition = a partition such as orders/0
wanted-replicas = a list of brokers such as [4,5], or `cancel`
wanted-config-target = `topic NAME`, `broker ID` or `cluster`
wanted-measure = what to check
wanted-comparison = `=`, `!=`, `<`, `<=`, `>`, `>=`, `include` or `exclude`
wanted-expected-value = a number, a list such as [2,3], a time, an error or `none`
wanted-question = a question in quotes
wanted-note = a note in quotes
wanted-log-dir = a log directory
wanted-disk = `disk of` or `log dir NAME of`
wanted-word-topic = `topic`
wanted-word-of = `of`
wanted-words-log-dir = `log dir`
wanted-latency = `latency=`
wanted-rack = the name of a rack
wanted-word-on = `on`
wanted-word-to = `to`
wanted-word-transaction = `transaction`
wanted-words-shutdown-file = `clean-shutdown file`
wanted-deletable = `topic` or `clean-shutdown file`
wanted-word-program = `program`
wanted-word-dependency = `dependency`
wanted-request = `produce`, `commit` or `fetch`
wanted-word-group = `group`
wanted-process-time = `process.time=`

## What a name can stand for, as part of an error

thing-broker = broker
thing-controller = controller
thing-topic = topic
thing-producer = producer
thing-consumer = consumer
thing-node = node
thing-replica = replica
thing-log-dir = log directory
thing-action = action
thing-group = group
thing-program = program

## What values a setting takes

value-bool = `true` or `false`
value-switch = `on` or `off`
# $min, $max
value-count-to = a whole number from { $min } to { $max }
value-count = a whole number from { $min }
value-bytes = a size from { $min } bytes, such as 16384 or 16kB
value-millis = milliseconds, or a time such as 10s
value-millis-above-0 = milliseconds above 0, or a time such as 10s
value-seconds = seconds, or a time such as 5m
value-duration = a time such as 5ms
value-wait = `isr`, or a time such as 30s
value-rate = a rate such as 100/s, at most 100000/s
value-bandwidth = a size a second such as 1MB/s
value-throttled = `*`, or pairs of partition and broker such as 0:1,0:2
value-acks = `all`, `1` or `0`
value-text = a word
value-names = 1 to { $max } different names such as d1,d2
value-replicas = brokers such as [1,2,3] or [[1,2,3],[2,3,1]]
value-or-none = { $limit }, or -1 for no limit

## Real clusters, in charts

chart-unknown = unknown
chart-silent = silent
chart-falls-silent = { $node } fell silent
chart-known-offsets = not logged; rings are log ends
chart-no-known-offsets = no line gives one in this time
# $broker, $offset
chart-truncates-to = { $broker } truncates to { $offset }

## Incidents: what a real cluster's logs say

incident-nothing-known = none of these lines is one that Highwater knows
incident-nothing-then = the logs have no known line at that time
incident-other-times = choose other times with --from and --to
incident-needed-files = give server.log, state-change.log and controller.log of each node
incident-no-states = these lines name no leader and no ISR
incident-reading = Reading logs
incident-broker = broker { $id }
incident-controller = controller { $id }
incident-some-broker = a broker
incident-metadata-log = the metadata log
# $first, $count
incident-and-more = { $first } and { $count } more
incident-lost = Committed records were lost in { $partitions }.
incident-may-be-lost = Records may have been lost in { $partitions }.
incident-no-loss = These logs show no loss of committed records.
# $time, $what
incident-happened = At { $time }, { $what }.
# $partitions, $length
incident-leaderless = { $partitions } had no leader, { $length }.
# $partitions, $length
incident-no-working-leader = { $partitions } had no working leader, { $length } (inferred).
# $partitions, $length
incident-below-minimum = { $partitions } had fewer in-sync replicas than `min.insync.replicas`, { $length }.
incident-for-a-time = for a time that the lines don't give
incident-lacks-servers = Can't tell whether records were lost: there is too little of the server.log of { $nodes }.
incident-lacks-elections = Can't tell whether records were lost: the logs have no election of a leader. Add each broker's state-change.log.
incident-lacks-changes = Can't tell whether records were lost: Highwater couldn't follow every change of leaders and ISRs. Each node's whole state-change.log may help, or a dump of the metadata log.
incident-lacks-lines = Can't tell whether records were lost. The known lines show no loss, but Highwater can't judge some of the others.
incident-lacks-failure = Can't tell whether records were lost: the logs don't say how { $node } failed. Add its older files.
# $time, $node, $partition, $to, $count
incident-short-leader = At { $time }, { $node } became the leader of { $partition } with a log that ended at offset { $to }. At least { $count } later records were committed.
# $topic, $factor, $brokers, $time
incident-too-few-brokers = `{ $topic }` couldn't be created, last at { $time }: it needs { $factor } replicas, and the number of live brokers was { $brokers }. Start more brokers, or lower its replication factor.
incident-removed-nothing = The truncation of { $partition } removed nothing.
# $node, $count
incident-drops = { $node } dropped { $count } followers at once, so suspect that leader or the way to it
# $node, $count
incident-no-answer = { $node } didn't answer { $count } other nodes
# $node, $length
incident-stalled = { $node } stood still for { $length }
# $node, $other
incident-unanswered = { $node } got no answer from { $other }
incident-no-disks = { $node } stopped itself, since all its log directories had failed
incident-gives-up = { $node } stopped following a partition after an error
incident-no-zookeeper = { $node } got no answer from ZooKeeper
incident-has-zookeeper = { $node } reached ZooKeeper again
incident-resigns = { $node } was no longer the active controller
# $count, $from, $to
incident-changing-controller = The active controller lost its office { $count } times, from { $from } to { $to }. While there is none, no leader is elected. Look at the links between the controllers, their disks and their pauses.
# $groups, $time, $count
incident-missed-heartbeats = A member of the group { $groups } missed its heartbeats and was removed, first at { $time } (in all: at least { $count }). It had crashed, was paused or couldn't reach its coordinator. The group rebalanced, and can handle records again that the member had not committed.
incident-unordered = Known lines that were left out, since they lack the day or the time that the others have: { $count }. Give them by themselves.
incident-hour-repeats = The clocks went back by an hour at { $time }. Later times are given as if they hadn't.
# $known, $all
incident-scope-without-times = These lines have no times. Known lines: { $known } of { $all }.
incident-heading-errors = Errors and what they mean
incident-heading-not-understood = Not understood
incident-look-up = Causes and checks: { $command }
# $time, $node, $partitions
incident-after-crash = At { $time }, { $node } was back from a crash and became the leader of { $partitions } again. If its machine lost power, the records that it had not flushed are lost.
# $time, $node, $partition, $to, $count
incident-lost-offsets = At { $time }, { $node } truncated { $partition } to offset { $to }. At least { $count } of the removed records were committed.
incident-uncommitted-cut = Replicas truncated { $partitions }. If the leader had acknowledged those records with acks=1, they are lost.
incident-ends-leaderless = At the end of the logs, { $partitions } had no leader.
# $node, $partitions, $count
incident-flapping = Flapping ISR: { $node } left the ISR of { $partitions } { $count } times in a row. It falls behind for longer than `replica.lag.time.max.ms`, and catches up again.
# $node, $partitions, $count
incident-stale-version = Stale zkVersion: { $node } believed that it was the leader of { $partitions }, but had missed a change in ZooKeeper. In this release the leader writes the ISR to ZooKeeper itself, and ZooKeeper refused its old version (attempts: { $count }). These attempts didn't change the ISR. If they go on, restart that broker.
# $time, $length
incident-lost-majority = Lost majority: from about { $time }, the controllers had no majority for { $length }. No leader could be elected, and no ISR could change.
# $time, $node, $partitions
incident-unclean = Unclean election: at { $time }, { $node } became the leader of { $partitions } from outside the ISR. Any committed records that it lacked are lost.
# $partitions, $node, $offset, $last
incident-diverged = Diverged replicas (inferred): in the log of { $partitions } on { $node }, offset { $offset } follows { $last }. Before Kafka 0.11, a follower can keep a tail that the new leader lacks, as after a power loss, and then append a batch that overlaps it. Kafka 0.11 fixes that with leader epochs (KIP-101). In later releases, suspect a damaged index.
# $time, $partitions
incident-too-few = Not enough replicas: writes with `acks=all` to { $partitions } were refused, first at { $time }. The ISR was smaller than `min.insync.replicas`. If no broker was down, compare that setting with the topic's replication factor.
# $time, $partitions
incident-failed-election = Failed election: at { $time }, the controller couldn't elect a leader for { $partitions }. Usually every in-sync replica is down or shutting down. Start one of them, with its old broker id.
# $partition, $node, $offset, $last
incident-leader-behind = Leader behind its follower: the leader's log of { $partition } ends at offset { $offset }, and that of { $node } at { $last }. That broker stopped itself to keep the records in between. Copy its log directory before you start it again.
incident-starts = { $node } started
incident-recovers = { $node } found that it had not been shut down cleanly
incident-ready = { $node } was ready
incident-stops = { $node } began to shut down
incident-halts = { $node } stopped itself after a fatal error
incident-disk-fails = a log directory of { $node } failed
incident-expired = { $node } learned that its ZooKeeper session had expired
incident-registered = { $node } registered with the controller
incident-fenced = { $node } was fenced
incident-unfenced = { $node } was unfenced
incident-left = { $node } was no longer in ZooKeeper
incident-joined = { $node } appeared in ZooKeeper
# $id, $epoch
incident-elected = node { $id } was the active controller, in epoch { $epoch }
# $partition, $leader, $isr
incident-state = { $partition }: leader { $leader }, ISR { $isr }
incident-none = none
incident-not-known = unknown
# $node, $partition, $to
incident-truncates = { $node } truncated { $partition } to offset { $to }
# $node, $partition, $from, $to
incident-truncates-from = { $node } truncated { $partition } from offset { $from } to { $to }
incident-crashed = { $node } crashed or was killed
incident-silent = { $node } fell silent, as in a pause
incident-cut-off = { $node } kept running, but lost its session
incident-lags = { $node } fell behind, and was dropped from an ISR
incident-failed = { $node } had dropped out, and Highwater can't tell why
# $what, $time
incident-as-early-as = { $what } (perhaps as early as { $time })
incident-missing-node = There are no logs of { $nodes }.
# $node, $length
incident-clock-ahead = The clock of { $node } is { $length } ahead. Its times are corrected here.
# $node, $length
incident-clock-behind = The clock of { $node } is { $length } behind. Its times are corrected here.
# $partitions, $time
incident-gaps = Changes of { $partitions } are missing or incomplete, first after { $time }.
incident-no-minimum = `min.insync.replicas` of { $topics } is unknown. Add a server.properties, and the output of `kafka-topics --describe`.
incident-anonymous = Lines that don't say which node wrote them: { $count }. Keep each node's files in a folder of its own.
incident-damaged = { $file } breaks off. It was read up to there.
incident-unused = Nothing was used from { $files }.
# $real, $id
incident-renumbered = Charts and changes show broker { $real } as { $id }: its own id is too large.
# $from, $to, $known, $all
incident-scope = From { $from } to { $to }. Known lines: { $known } of { $all }.
incident-heading-patterns = Known patterns
incident-heading-read = Read in the logs
incident-heading-inferred = Inferred
incident-heading-unknown = Gaps and clocks
incident-more-events = Not shown: { $count } more. `--all` lists them.
incident-example = Example: { $command }
incident-next = To draw it, add `--svg night.svg`. To play it again, add `--script`.
incident-replay-title = Replay of { $time }
# $count, $all
incident-reproduced = The simulation reproduces { $count } of { $all } observed changes of leaders and ISRs, in order.
incident-extra = Changes that only the simulation has: { $count }.
incident-replay-faults = The failures are inferred, and the producer is assumed. Correct what you know better.
incident-replay-shortened = Long times without a change are shortened.
# $count, $all
incident-replay-some = Shown here: { $count } of { $all } partitions, and their first failures.
incident-replay-expects = Each observed change is checked while the simulation has it. The comment gives its real time.
incident-replay-elections = the elections below are those of the logs
incident-not-reproduced = not reproduced
# $name, $command
incident-as-script = { $name } has logs, so this is their replay. To see it, run: { $command }
# $name, $command
incident-not-a-setup = { $name } has logs. To see what happened, run: { $command }
incident-play-again = Play it again as a script
incident-show-example = Open the example
incident-more-in-page = Not shown: { $count } more. `highwater incident --all` lists them.
incident-nothing-in-page = None of these lines is one that Highwater knows. Add server.log, state-change.log and controller.log of each node.
# $time, $what, $error
incident-with-error = At { $time }, { $what }: { $error }.
incident-quoted = The error: { $error }.
# $partition, $end, $time, $start, $later
incident-began-again = { $partition } had reached offset { $end } by { $time }, and was at { $start } again at { $later }.
# $partition, $end, $time
incident-not-seen-again = { $partition } had reached offset { $end } by { $time }, and no line shows these records afterwards.
incident-topic-deleted = the topic { $topic } was deleted
incident-start-fails = { $node } failed to start
incident-empty = { $node } started with a log directory that had no partitions
incident-stopped = { $node } had shut down
# $length, $time
incident-for-from = for { $length } from { $time }
# $length, $time
incident-for-at-least = for at least { $length } from { $time }
incident-others-too = That also happened to { $partitions }, then or at another time.
incident-lacks-file = Can't tell whether records were lost, since a file wasn't read in full.
incident-lacks-own-files = Can't tell whether records were lost: { $nodes } wrote into the same folder, and many lines don't say whose they are. Give each node its own `LOG_DIR`.
incident-lacks-time = Can't tell whether records were lost: after { $time }, the logs lack a start, a stop or a controller's election.
# $partition, $time
incident-lacks-offsets = Can't tell whether records were lost: the logs don't show that { $partition } kept all its offsets across { $time }.
incident-lacks-earlier = Can't tell whether records were lost: the logs don't show whether there were any before the empty directory or the new cluster at { $time }.
incident-holes = A start, a stop or a controller's election is missing, first after { $time }. No outage is counted across such a gap.
# $file, $program
incident-compressed = { $file } wasn't read: it is compressed with { $program }. Unpack it first.
incident-has-password = { $file } wasn't read: it has a password. Unpack it first.
incident-not-read = { $file } couldn't be read as a log. Check its permissions, or unpack it first.
incident-more-unread = Not read in full either: { $files }.
# $time, $node, $length
incident-found-no-majority = From { $time }, { $node } asked for votes for { $length }, and found no majority of the controllers. Without one, no leader is elected.
# $first, $count
incident-and-at-least = { $first } and at least { $count } more
# $partition, $length, $from, $to
incident-no-leader-shown = These logs show no working leader of { $partition } for { $length }, from { $from } to { $to }. They lack a change in that time, so the outage may have been shorter.
incident-no-groups = Until then, no consumer group works.
incident-error-logged = an error was logged
incident-error-by = { $program } logged an error
# $count, $time
incident-similar-errors = Errors like this one were logged { $count } times, first at { $time }.
# $count, $time
incident-similar-events = Something like that happened { $count } times, first at { $time }.
incident-similar-lines = { $times } similar lines, the latest:
# $count, $time
incident-repeats = That happened { $count } times, first at { $time }.
# $from, $to, $what
incident-between = Between its last line at { $from } and { $to }, { $what } (inferred).
# $time, $what
incident-by = By { $time }, { $what } (inferred).
# $time, $what
incident-about = At about { $time }, { $what } (inferred).
incident-was-over = That was over by { $time }.
# $what, $time
incident-over-by = { $what }; over by { $time }
# $node, $time, $quote
incident-ends-with = The last line of { $node }, at { $time }, is followed by { $quote }.
# $node, $time
incident-breaks-off = The lines of { $node } end at { $time }, and none says why.
incident-last-line = Its last line is at { $time }.
incident-then-came = Its last line is followed by { $quote }.
incident-not-back = No line shows it back.
# $length, $time
incident-down-for = It was down for { $length }, until { $time }.
# $time, $length
incident-back-after = It was back at { $time }, { $length } after its last line.
incident-next-ready = These logs next show it ready at { $time }.
incident-empty-directory = an empty log directory
incident-other-cluster = another cluster id
incident-unclean-directory = logs that had not been closed cleanly
incident-had-started = It had started at { $time }.
# $time, $state
incident-had-started-with = It had started at { $time } with { $state }.
# $time, $node, $state
incident-started-with = At { $time }, { $node } started with { $state }.
incident-heading-lives = Other lives of processes, the latest first
incident-zookeeper-client = ZooKeeper's client

## Importing: comments in the script, and notes about the files

import-title = Imported from { $files }
import-default-of = default of { $name }
import-assumed = assumed
import-inferred = assumed from { $place }
import-chosen = chosen for this import
import-ids-assumed = Assumed ids, since the files give none: { $ids }
# $real, $id
import-renumbered = Node { $real } has the id { $id } here: its own is too large for a script.
# $shown, $all
import-some-nodes = Reduced to { $shown } of { $all } nodes.
# $shown, $all
import-reduced = Reduced to { $shown } of { $all } partitions: one for each combination of replica count, ISR size, racks and settings, and one on each broker.
# $topic, $numbers
import-partitions-of = Partitions of { $topic }, numbered from 0 here: { $numbers }
import-holds-groups = These are the replicas of partition { $number }. Here, every group has its coordinator among them.
# $shown, $all
import-some-clients = Reduced to { $shown } of { $all } clients.
import-down = These brokers are down in the listing.
import-example-failure = One failure to start with. Change it, or add others.
import-unrecognised = no Kafka setup was found in this file. Highwater reads properties, Compose files, Kubernetes manifests, Strimzi's resources, Bitnami's Helm values, Terraform, topic listings, and the settings of Spring and Quarkus
import-nothing-in-folder = no Kafka setup was found in the folder { $folder }
import-name-a-file = name a file itself to read it, or to see why it can't be read
# $folder, $files
import-from-folder = Read from { $folder }: { $files }
import-undecoded = { $reason }: save it as UTF-8
import-too-large = the file is larger than { $size } MB, so it was not read
import-expands = this YAML is nested too deeply, or its aliases expand without bound, so it was not read
import-bad-hcl = line { $line } isn't valid HCL, so the file was not read. Correct it; `terraform validate` shows the error
import-deep-hcl = this HCL is nested too deeply, or has too many conditions, so it was not read. Put Kafka's resources into a file of their own
import-no-kafka-service = no service in this Compose file is a Kafka broker
# $library, $line
import-source-code = Highwater doesn't read source code. For the defaults of { $library }, write `{ $line }` in a script, then add what your code sets
import-unreadable-line = this line can't be read, so it was skipped
import-unreadable-rest = the file can't be read from this line on
import-more-notes = further warnings about this file: { $count }
import-bad-value = the value of `{ $name }` can't be used, so it was left out
import-unresolved = `{ $name }` depends on a variable without a value, so it was left out. Write the value, or add the file that sets it
# $name, $meant
import-ignored = `{ $name }` has no effect. Did you mean `{ $meant }`?
# $name, $chart
import-ignored-by-chart = `{ $name }` has no effect in { $chart }. If you use another version, add the `helm install` command with its `--version`
# $name, $reason
import-refused = `{ $name }` was left out: { $reason }
import-differs = the nodes differ in `{ $name }`. The script has one value for all of them, from the node with the lowest id
import-for-controllers = `{ $name }` has no effect on a broker. Set it on the controllers
import-other-cluster = this belongs to another cluster, or repeats an id, so it was left out
import-unknown-image = Highwater doesn't know this image, nor its defaults. Give it the `KafkaConfig values` that a broker logs at its start
import-ephemeral = a pod with this storage loses its data when it is replaced. To see that, add `wipe broker` to the script
# $topic, $listed, $all
import-cut-short = the listing was cut short: it shows { $listed } of the { $all } partitions of `{ $topic }`
import-listed-twice = partitions of `{ $topic }` are listed twice. The later lines were used
import-out-of-sync = partitions with a replica that is out of sync on a running broker: { $count }. In the script, these replicas start in sync
import-no-offsets-topic = the listing lacks `__consumer_offsets`. A consumer group reads nothing while its partition of that topic has no leader. Add the output of `kafka-topics --describe --topic __consumer_offsets`
import-no-min-isr = no topic shows `min.insync.replicas`, so it is taken as 1. If the brokers set it, add their `server.properties`
import-needs-file = this line names `{ $name }`, which was not read. Add that file
import-needs-resource = the `{ $kind }` of this cluster is missing. Add the file that has it
import-no-cluster = the files describe no cluster, so three brokers are assumed. Add a `server.properties`, a Compose file or the output of `kafka-topics --describe`
import-brokers-assumed = the files don't say how many brokers there are, so { $count } are assumed. Add the other brokers' files or the output of `kafka-topics --describe`
import-perhaps-msk = if this is for Amazon MSK, add the output of `aws kafka describe-cluster`: MSK has other defaults, such as `unclean.leader.election.enable=true`
# $found, $used
import-other-version = Highwater can't simulate this cluster with Kafka { $found }, so the script has { $used }
import-no-zookeeper = this version may not start: since 4.0, Kafka has no ZooKeeper. The script has Kafka 3.9
# $topic, $factor, $brokers
import-too-few-brokers = Kafka can't create `{ $topic }`: it needs { $factor } brokers, and the cluster has { $brokers }. The script gives it one replica on each broker
# $factor, $brokers
import-no-coordinator = consumer groups can't start: `offsets.topic.replication.factor` is { $factor }, and the number of brokers is { $brokers }
import-groups = the files don't say what this group reads again or skips: that depends on its committed offsets and on retention. In the script, it starts without committed offsets
import-other-format = Highwater doesn't read this format: { $name }. Give it the `server.properties` or the client's settings that this file leads to
import-own-keys = these keys belong to a chart or a program that Highwater doesn't know, so their effect is unknown. Give it the output of `kafka-topics --describe`, or the settings that the program logs at its start
import-template = this is a template. Render it first: `helm template CHART | highwater drill -`
import-layer = this file may override another one's values, and was not applied. Give Highwater the output of `kafka-topics --describe`
import-unrendered = this file may decide the result, and Highwater doesn't apply it. Render the files first: { $commands }
# $name, $command
import-other-chart = `{ $name }` works only in some versions of the chart, and the files don't show that you install one of those. Render the files first, with the version that you install: { $command }
# $name, $place
import-overridden = `{ $name }` depends on a variable that { $place } sets, and Highwater doesn't pass variables to programs. Give it the settings that the program logs at its start
# $advice, $command
import-with-command = { $advice }: { $command }
import-unpaired = the files don't say which cluster has these topics: { $clusters }. Run `highwater drill` with only the files that belong together
import-pool-twice = the node pool `{ $name }` is defined twice. Run `highwater drill` with only the files that belong together
# $file, $name
import-no-such-kafka = { $file }: the label `strimzi.io/cluster: { $name }` names no `Kafka` in these files. Correct it, or add the file that has this cluster
import-no-voter = node { $node } has the role `controller`, but is not in `controller.quorum.voters`, so Kafka won't start it. Add it there, or take the role away
import-not-taken = `{ $name }` was not taken into the script
import-ignored-by-strimzi = `{ $name }` has no effect: Strimzi sets that itself
import-fixed-by-express = `{ $name }` can't have this value: Amazon MSK sets it itself for Express brokers
import-unsafe-value = `{ $name }` looks unsafe, and Highwater doesn't know what it applies to. Give it a safe value, or drill the output of `kafka-topics --describe` with your producers' settings
import-chart-guessed = version 31 or older of the chart is a guess from these keys. Version 32 takes settings under `overrideConfiguration`. To be sure, add the `helm install` command with its `--version`
import-profiles = nodes were left out, since their profiles are not on: { $names }
import-one-zookeeper = with fewer than three ZooKeeper servers that vote, no leader is elected while one is down
import-provisioned = consumer groups rely on this topic, so they work only once the provisioning job has run
# $name, $others
import-several = the files have several setups. This is the script of { $name }. For another, name its files: { $others }
# $name, $command
import-as-script = { $name } is not a script, so it was imported. To see the script, run: { $command }
# $line, $error
import-in-script = line { $line } has an error: { $error }. `highwater check` lists them all
import-not-listed = the listing lacks this partition of `{ $topic }`. Kafka refuses a plan for a partition that doesn't exist
import-not-followed = Highwater can't follow what `{ $name }` does to Kafka's settings. Give it the `KafkaConfig values` that a broker logs at its start, and the output of `kafka-topics --describe`
import-no-variables = `{ $name }` has no effect: the command runs `kafka-server-start` itself, which makes no settings of variables
import-standalone = since its version 3.4, Debezium's image formats each node with `--standalone`, so these voters don't form one quorum. Use another image for several controllers
# $unknown, $all
import-unknown-voters = `controller.quorum.voters` has addresses that don't lead to their nodes: { $unknown } of { $all }
import-outside-volume = `log.dirs` or `metadata.log.dir` is outside this node's persistent volumes
import-unattached = this configuration has no effect: the cluster doesn't name it
import-unusable-volume = the volume for this node's data is read-only, or another node uses the same folder, so Kafka may not start. Give each node its own writable folder
import-other-cluster-id = the nodes have different cluster ids, so they may not form one cluster. Give all of them the same id
import-removes-data = this command may delete the node's data at every start. Take `rm` out of it
import-other-brokers = the listing has brokers that the other files don't run: { $ids }. Check the listing alone, or with the files of its own cluster. For Strimzi, `kubectl get kafka,kafkanodepool -o yaml` has the real ids
import-outside-zookeeper = `{ $name }` names ZooKeeper servers that these files don't run, so they show only a part of a cluster. Add the `zoo.cfg` of these servers. Or add the output of `kafka-topics --describe` and `kafka-broker-api-versions`
import-no-ensemble = the files don't show that the ZooKeeper servers form one ensemble. Each needs an id of its own, and the same list of at least three servers, without groups or weights. Correct that, or add the file with the list: `zoo.cfg`, or the output of `zkCli.sh config`
import-same-address = `{ $name }` gives several servers the same address. Give each server its own
import-only-default = `{ $name }` has only its default here, and your deployment can override that. Set it in `.env` or a `.tfvars` file, or write the value in its place
import-zones-assumed = the files don't name your zones. With fewer than three, one zone's failure can stop writes. Add the output of `kafka-broker-api-versions`
import-not-applied = with `{ $name }`, the cluster can have other settings than these files. Add the output of `kafka-topics --describe`
import-hidden-min-isr = this listing doesn't show the brokers' `min.insync.replicas`. Add their `server.properties`
import-few-known-brokers = consumer groups need { $count } brokers for `offsets.topic.replication.factor`, and the files show fewer. Add the other brokers' files, or the output of `kafka-broker-api-versions`
import-part-of-cluster = `{ $name }` names servers that these files don't run, so they show only a part of a cluster. Give Highwater a listing of it together with them: the output of `kafka-topics --describe` and `kafka-broker-api-versions`
import-ephemeral-metadata = this storage holds the cluster's metadata, and doesn't outlast its pod. If these pods are replaced together, the metadata is lost

## What single failures do to a setup

drill-safe = No single failure stops anything beyond the failover, or loses acknowledged records.
drill-safe-down = With { $who } down, nothing stops beyond the failover, and no acknowledged record is lost.
drill-found =
    { $count ->
        [one] 1 finding.
       *[other] { $count } findings, the worst first.
    }
drill-none-new =
    { $count ->
        [one] 1 finding, which the baseline has too.
       *[other] { $count } findings, which the baseline has too.
    }
# $all, $new
drill-some-new = Findings: { $all }. Not in the baseline: { $new }.
drill-cannot-tell-one = Can't tell: something that decides the result is missing.
drill-cannot-tell-whole = Can't tell: files that may decide the result were not read.
drill-all-pass = As far as the files show, none of the { $count } setups has a finding.
drill-all-known = None of the { $count } setups has a finding that the baseline lacks.
# $open, $all
drill-some-open = Can't tell for { $open } of { $all } setups.
# $bad, $all
drill-some-fail = Findings in { $bad } of { $all } setups.
drill-setups = { $count } setups
# $name, $text
drill-of-setup = { $name }: { $text }
drill-short-found =
    { $count ->
        [one] 1 finding
       *[other] { $count } findings
    }
drill-short-known = { $count } in the baseline
drill-short-passed = no finding
drill-short-cannot-tell = can't tell
drill-short-development = { $result } (development)
drill-development = With one broker, this is a development setup: it isn't meant to survive a failure.
drill-open-nodes = the nodes are not known
# $source, $brokers
drill-no-transactions = As it is now, transactions can't start: { $source }, and the number of brokers is { $brokers }.
drill-needs-more-brokers = Transactions need at least that many brokers.
drill-add-voters = Add nodes with the role `controller` until there are three, and name all three in every node's `controller.quorum.voters`. A static quorum can't be changed this way while it runs: that takes a new cluster, or a dynamic quorum and `kafka-metadata-quorum.sh add-controller`.
drill-fixed-quorum = That is for a new cluster: Strimzi and Bitnami's chart can't scale the controllers of a running one.
drill-without-other-topics = Topics that the listing doesn't show, and brokers that have only those.
drill-without-context = A line beside a change looks like a secret, so it was left out. Apply this diff with `git apply --unidiff-zero`.
drill-missing = What is missing
drill-not-read = Not read, although they mention Kafka
drill-steps = Further steps, in this order
drill-patch = The changes
drill-no-edits = There is nothing to edit.
drill-add-msk-configuration = In { $file }, give the cluster an MSK configuration with:
drill-other-encoding = `git apply` may refuse { $file } for its encoding. Save it as UTF-8 without a BOM and run this again, or change it by hand.
drill-apply-elsewhere = The files are outside this folder. Apply this diff with `{ $command }`.
drill-only-here = This would harm another setup that has the same file, so make it for this one only. { $change }
drill-reassign-existing = Reassign the topics that exist already with `kafka-reassign-partitions.sh`. They keep their replicas until then.
drill-check-first = Check with `kafka-topics.sh --describe` that every topic has three replicas in the ISR, no two in one rack. Reassign the others first: otherwise what follows can stop their writes.
drill-existing-transactions = If `__transaction_state` exists already, it keeps its old minimum until you run:
drill-one-node-at-a-time = Restart one node at a time, with `docker compose up -d --no-deps SERVICE`. A plain `docker compose up` recreates all changed containers together.
drill-risk-volume = Rolling this out replaces nodes, and can delete their data: the files show no persistent volume for it. First move the data that you need to one. { $change }
drill-risk-msk-topic = If `replication_factor` differs from an existing `aws_msk_topic`, Terraform deletes the topic with its records. Reassign it first with `kafka-reassign-partitions.sh`, and apply nothing until `terraform plan` replaces no topic. { $change }
drill-risk-terraform-topic = Terraform can delete the topic with its records for this, unless the provider is `Mongey/kafka` 0.3 or later and Kafka is 2.4 or later. Apply it only if `terraform plan` replaces no topic. { $change }
drill-risk-strimzi-topic = Without Cruise Control, Strimzi refuses this for an existing topic. Reassign the topic first with `kafka-reassign-partitions.sh`. { $change }
drill-risk-unknown = Highwater can't tell what your deployment does with this edit. Check first that it deletes no topic and no node's data. { $change }
drill-risk-acks = A topic with fewer replicas in the ISR than its `min.insync.replicas` refuses `acks=all`. Check the existing topics first with `kafka-topics.sh --describe`. { $change }
drill-check-brokers = Before you roll out more replicas, check that there are at least three brokers: the files don't say. With fewer, Kafka can't create these topics.
drill-only-steps = There is no patch: these changes need steps by hand.
drill-details = Details
drill-get-patch = For the safe edits as a patch, and the other changes as steps, run: { $command }
drill-column-setup = setup
drill-column-result = result
drill-column-cluster = cluster
drill-known = in the baseline
# $version, $parts
drill-setup = Kafka { $version }: { $parts }
drill-assumed-version = { $version } (assumed)
drill-controllers =
    { $count ->
        [one] { $count } controller
       *[other] { $count } controllers
    }
drill-racks =
    { $count ->
        [one] { $count } rack
       *[other] { $count } racks
    }
drill-partitions =
    { $count ->
        [one] { $count } partition
       *[other] { $count } partitions
    }
# $id, $known
drill-unknown-node = there is no node { $id }. The setup has the nodes { $known }
# $first, $last
drill-and = { $first } and { $last }
drill-clause-separator = ;{ " " }
drill-writes = writes
drill-writes-with-all = writes with `acks=all`
drill-reads = reads
drill-groups = consumer groups
drill-transactions = transactions
drill-elections = elections
drill-stop = { $what } stop
drill-go-on = { $what } go on
drill-can-be-lost = acknowledged records can be lost
# $count, $ids
drill-brokers-named =
    { $count ->
        [one] broker { $ids }
       *[other] brokers { $ids }
    }
# $count, $ids
drill-controllers-named =
    { $count ->
        [one] controller { $ids }
       *[other] controllers { $ids }
    }
drill-nodes-named = nodes { $ids }
drill-any-of = any one of { $nodes }
drill-rack = rack { $name }
drill-any-rack = any one of the racks { $names }
drill-now = As it is now, { $effect }.
# $who, $effect
drill-now-with = As it is now, with { $who } down, { $effect }.
drill-after-plan = After the reassignment, { $effect }.
# $who, $effect
drill-with-down = With { $who } down, { $effect }.
# $who, $effect
drill-with-down-after-plan = With { $who } down after the reassignment, { $effect }.
drill-plan-is-stuck = The reassignment can't finish.
drill-weak-acks = The producer doesn't wait for the followers. If the leader fails, records that only it has are lost.
drill-unclean-election = No in-sync replica is left, so an unclean election picks a replica that lacks records.
drill-only-broker = The cluster has only one broker. If its disk fails, all records are lost too.
# $needed, $all
drill-no-majority = The controllers lose their majority, which is { $needed } of { $all }. Until it is back, no leader is elected and no ISR shrinks, so `acks=all` waits for any broker that is down.
# $factor, $brokers
drill-too-few-brokers = Kafka can't create a topic with { $factor } replicas: the number of brokers is { $brokers }.
drill-one-replica = These partitions have only one replica. If its disk fails, their records are lost too.
# $replicas, $minimum
drill-high-minimum = These partitions have no replica to spare: their replication factor is { $replicas }, and { $minimum } must be in sync.
drill-out-of-sync = These partitions already have replicas that are down or out of sync.
drill-same-rack = These partitions have too many of their replicas in one rack.
drill-too-many-down = These partitions have too many of their replicas on those brokers.
drill-stuck-plan = It adds a replica on a broker that is down or doesn't exist, or moves a partition that has no leader.
drill-of-offsets = Each consumer group needs one partition of this topic to rebalance and to commit offsets.
drill-affected = Affected: { $topics }
drill-affected-groups = Groups on these partitions: { $groups }
# $name, $partitions
drill-topic = `{ $name }` ({ $partitions })
drill-new-topics = new topics
drill-safe-so-far = As far as the files show, no single failure stops anything beyond the failover, or loses acknowledged records.
drill-assumed-cluster = three brokers, three replicas and `min.insync.replicas=2` are assumed
drill-further-crash = The leader crashes too, to show that no other is elected.
drill-more-topics =
    { $count ->
        [one] { $count } more topic
       *[other] { $count } more topics
    }
# $setting, $origin
drill-source = `{ $setting }` ({ $origin })
# $file, $count, $lines
drill-change-lines =
    { $count ->
        [one] In { $file }, line { $lines }, write:
       *[other] In { $file }, lines { $lines }, write:
    }
drill-add-line = Add to { $file }:
# $file, $line
drill-add-at-line = In { $file }, add to line { $line }:
# $file, $key
drill-add-under = In { $file }, add under `{ $key }`:
drill-add-variable = In { $file }, add to the environment of each Kafka service:
drill-add-property = Add to { $file }, and to the other nodes' files:
drill-add-to-command = In { $file }, add to the command:
drill-add-to-values = In a file that you give to Helm with `-f`, add under `{ $key }`:
drill-add-to-servers = Add to each node's `server.properties`:
drill-add-to-producer = Add to the producer's settings:
drill-run = Run:
drill-reassign-all = Reassign with `kafka-reassign-partitions.sh` and this plan:
drill-reassign-some = Reassign with `kafka-reassign-partitions.sh`. This is a plan for the first three partitions:
drill-existing-topics = A topic that exists already keeps its replicas until you reassign it.
drill-other-topics = Do the same for the other topics.
drill-add-brokers = For production, run three brokers, and give each topic three replicas.
drill-rather-add-brokers = A write may then have only one copy. It is safer to run three brokers, with three replicas.
drill-catch-up = Get { $brokers } running and in sync again before anything else goes down.
drill-start-first = Start { $brokers } first.
drill-more-racks = Use more racks. With three racks, three replicas and `min.insync.replicas=2`, any one rack may fail.
drill-fewer-down = Take fewer of them down at a time.
drill-change-plan = Start that broker first, or change the plan.
drill-three-controllers = Run three controllers, so that one may fail.
drill-three-zookeepers = Run three ZooKeeper servers, so that one may fail, and name them all in `zookeeper.connect`.
drill-three-zookeeper-replicas = Set `spec.zookeeper.replicas` to 3, so that one ZooKeeper server may fail.
drill-zookeeper-down = With one ZooKeeper server down, elections stop.
drill-start-controllers = Start the controllers that are down: { $ids }.
drill-controllers-in-three-racks = Spread the controllers over three racks. The third needs no broker.
drill-restart-stops = Restarting { $who } causes an outage.
# $who, $what
drill-restart-stops-these = Restarting { $who } stops { $what }.
drill-restart-groups = The brokers in each of these groups may restart together, one group at a time: { $groups }
drill-restart-one = You may restart { $who }.
drill-restart-singly = You may restart { $who }, but only one at a time.
# $source, $consequence
drill-remark = { $source }: { $consequence }
drill-unclean-is-on = If a further failure takes the last in-sync replica, an unclean election loses records.
drill-low-minimum = A leader that is alone in the ISR still acknowledges `acks=all`. A further failure can lose those records.
drill-gives-up = The producer can give up during a failover. Those records are missing but were never acknowledged, so check each delivery report for an error.
drill-without-producer = Your producers: `acks=all` is assumed. With `acks=1`, any leader's crash can lose records. Add a producer's settings.
drill-without-offsets = Consumer groups: they stop with their partition of `__consumer_offsets`, which the files don't show. Add that topic's listing.
drill-without-enough-brokers = Consumer groups: `offsets.topic.replication.factor` is { $count }, so they can't start with fewer brokers. Add the listing of `__consumer_offsets`.
drill-without-positions = What a consumer reads again or skips: that depends on its committed offsets and on the topic's retention.
drill-resets-to-earliest = With `auto.offset.reset=earliest`, a group whose committed offset is missing or out of range reads all retained records again.
drill-resets-to-latest = With `auto.offset.reset=latest`, a group whose committed offset is missing or out of range skips all records that it hasn't read yet.
drill-without-controllers = The controllers or ZooKeeper: they are taken to keep their majority.
drill-without-racks = The failure of a rack or zone: no broker has a `broker.rack`.
drill-without-real-racks = Your real zones: the files don't name them, so those above are assumed. With fewer, one zone's failure can stop writes. Add a listing of the brokers.
drill-without-controllers-racks = Which controllers fail with a rack: the files don't say where they are.
drill-without-placement = Where the replicas really are: the worst place that Kafka can choose counts. Add the output of `kafka-topics --describe`.
drill-without-actions = The script's own actions and `feature` lines.
drill-other-failures = Further failures, power loss, full or slow disks, cut links, load, and Kafka's bugs.
drill-stand-in = Here a producer stands for the coordinator, which writes to this topic with acks=all.
drill-waits-for-coordinator = This consumer stops, since it waits for each commit. With automatic commits, it would read on until it restarts or rebalances.
drill-is-partition = This is partition { $number } of your topic.
drill-is-out-of-sync = it is out of sync now
drill-is-down-already = down now
drill-is-behind = followers are always a moment behind
drill-tried = What was tried
drill-restarts = Restarts
drill-remarks = Weak settings
drill-not-judged = Not judged
drill-warnings = About the files
drill-see-it = To see a finding happen, run: { $command }
drill-script = A script that shows it
drill-open-script = Open the whole setup as a script
bring-invitation = Paste or drop a Compose file, Helm values, properties or a topic listing, and see what one failure does. Or bring the brokers' logs, and see what happened. Or paste an error, and see what it means. Nothing leaves your browser.
bring-paste-here = Paste a file or an error here
bring-choose-files = Choose files
bring-choose-folder = Choose a folder
bring-stopped-reading = Reading was stopped.
bring-try-example = Try an example
bring-pasted = pasted text
bring-remove = Remove
bring-reading = Reading…
bring-not-loaded = The files could not be read. Check your connection, then try again.
bring-try-again = Try again
drill-no-quorum = As it is now, the cluster can't start: its controllers can't be reached.
drill-small-quorum = Some controllers can't be reached, so fewer of the others may fail.
drill-name-services = On every node, give each voter its own host name and the port of its controller listener. The nodes must share a network.
drill-replaced-loses = When the containers are recreated, their records are lost.
drill-move-data = Keep `log.dirs` and any `metadata.log.dir` in a mounted, persistent volume. Copy each node's data there first, while Kafka is stopped on that node: the change recreates its container.
drill-without-surroundings = Whether clients can reach the listeners, host names outside the files, and the data of containers without a volume.
drill-looks-safe = { $file } was not read. Its values for replicas and `acks` are safe on three brokers.
drill-unread-count = Unread files that mention Kafka: { $files }. `--json` lists them.
drill-may-decide = this file may set up brokers, replicas or `acks`, and Highwater can't read it. Give it the settings that this file leads to
drill-accepted = Nothing is new. The baseline accepts what can't be judged.
drill-old-baseline = The baseline doesn't say which setup its findings belong to, so it was not used. Write a new one with `--json`.
drill-how-to-accept = To go on without these, use `--exclude`, or accept them with `--baseline`.
drill-quarkus-transactions = A channel that your code uses with `KafkaTransactions` has `acks=all` already.
drill-add-to-connect = In { $file }, add to the environment of Kafka Connect:
# $message, $others
drill-likewise = { $message }. Likewise: { $others }
drill-covers = This covers { $topics }.
drill-default-topics = new topics with the brokers' defaults
drill-code-can-differ = Code can create other topics, and set its own `acks`. To test yours, run it with `highwater cluster`.
drill-only-with-transactions = This matters only if a program uses transactions. No producer in the files has a `transactional.id`.
drill-without-transactions = Transactions: they stop with their partition of `__transaction_state`, which the files don't show. If you use them, add that topic's listing.
drill-get-steps = No edit is safe as a patch. For the changes as steps, run: { $command }
drill-part-of-cluster = a part of a cluster
drill-keep-metadata = Give these pods persistent storage.
drill-risk-weaker = This can leave fewer copies of a record, so no patch does it. Check first that the files show all your brokers. { $change }
# $pin, $change
drill-risk-revision = The cluster's configuration is pinned by `{ $pin }`, so this edit alone changes nothing. It makes a new revision: move the cluster to that one too. { $change }
# $name, $change
drill-risk-held = `{ $name }` can keep your deployment from applying this edit. Make sure that it reaches the cluster. { $change }
drill-assumes-revision = The cluster's configuration is pinned by `{ $pin }`. This assumes that the text in the files is that revision.
drill-assumes-applied = `{ $name }` can keep edits from reaching the cluster. This assumes that it has the settings in the files.
drill-change-places = In { $places }, write:
drill-change-each = In each of these places, write:
drill-default-of-old-client = default of Java before 3.0; the client's version is assumed from the brokers'
drill-without-client-version = Your client's version: it is assumed from the brokers'. Before 3.0, the default of Java is `acks=1`. Set `acks=all` to be sure.

## Links to scripts that cannot be read or made

link-empty = it contains no script
link-too-long = it is too long ({ $megabytes } MB, at most 4 MB)
link-no-tag = this is not a Highwater link: it has no mark such as `d1:`
link-unknown-tag = it was made by a newer version of Highwater (`{ $tag }`)
link-truncated = its end is missing
link-damaged = it was changed on the way
link-not-text = it contains something that is not text
link-script-too-long = the script is too long for a link: the limit is 1 MB
link-secret-masked = { $place }: a password or a key is replaced by `***` in the link
unreadable-too-large = it is larger than the limit of { $mebibytes } MiB
unreadable-too-large-help = check that it is the right file
unreadable-encoding = line { $line } is not UTF-8 or UTF-16 text
unreadable-zero-bytes = it has zero bytes, so it is UTF-16 without a byte order mark, or no text
unreadable-encoding-help = save it as plain text in UTF-8, not in GBK, Big5 or “ANSI”
unreadable-picture = it is a picture without a script
unreadable-picture-help = ask for the link, or for the PNG or SVG file that Highwater saved; a GIF, a screenshot and a pasted picture have no script

# $scripts, $problems, $drawn
docs-summary = Scripts checked: { $scripts }. Problems: { $problems }. Pictures drawn: { $drawn }.
docs-plain = Scripts without a picture: { $count }. To add pictures, use --add-pictures.
docs-drew = drew { $file }
docs-waiting = figures that now wait for a click: { $count }
# $sentence
docs-describe = check the description of the image; the picture shows: { $sentence }
# $expectation, $found
docs-unmet = expected { $expectation }, but it was { $found }
docs-holds = the script is marked `fails`, but everything that it expects holds
docs-missing = the picture { $file } is missing
docs-outdated = the picture { $file } shows something else
docs-renew = Run `highwater docs` without --check, and commit the picture.
docs-foreign = left { $file } alone: `highwater docs` did not draw it
docs-outside = { $file } is outside the folders that you named
docs-outside-help = Move it, or name a folder that contains it.
# $file, $place
docs-shared = the picture { $file } already shows the script at { $place }
docs-shared-help = Give each script a picture of its own.
docs-indented = not checked: Markdown shows a fence that is indented this far as text
docs-no-fence = this looks like the start of a script, but is no fence
docs-no-fence-help = Type the line again, with three half-width backticks.
docs-empty = the script is empty
docs-empty-help = Write the script into the block, or remove the block.
docs-none = there is no script in these documents, so nothing was checked
docs-none-help = write each script in a block of the language `hw`, or name another folder
docs-nothing = the script has no topic and no failure, so there is nothing to check
docs-nothing-help = write a script; `highwater presets` lists examples
docs-unreached = can't tell: line { $line } comes at or after the end of the run, so the expectations weren't tested against it
docs-unreached-help = make the run longer, or remove that line
docs-no-records = can't tell: line { $line } is about records, but none were sent
docs-no-records-help = add a producer that sends records during the run
docs-none-acknowledged = can't tell: line { $line } is about lost records, but none were acknowledged
docs-none-processed = can't tell: line { $line } is about a group's records, but no group processed any
docs-no-transactions = can't tell: line { $line } is about transactions, but the script has no transactions
docs-missing-help = change the script so that this line could fail, or remove the line
docs-undecided = can't tell: line { $line } limits the lost records, but the run ends while records are still at risk
docs-undecided-help = end the failures and make the run longer, or say what you expect with `expect records at risk`
docs-no-script = this figure has no script
docs-no-script-help = Put the element right below a block of the language `hw`.
docs-no-attribute = a figure has no attribute `{ $name }`
# $name, $value
docs-no-value = `{ $name }` can't be `{ $value }`
docs-meant = Did you mean `{ $name }`?
docs-known = Choose from { $all }.
docs-no-partition = the script has no partition `{ $name }`: write a topic and a number, such as `orders/0`
docs-no-mkdocs-fence = MkDocs doesn't take a line with words after the language for a fence
docs-no-mkdocs-fence-help = Write only ```hw. In place of `fails`, put the comment `# fails` into the script.
site-drawing = Drawing pages
# $folder, $count
site-written = { $folder } has the playground, high-water.js for figures, and { $count } pages about examples and errors.
site-removed = Files of an earlier call that were removed: { $count }.
site-figures = { $folder } has high-water.js and its engine, for figures.
site-playground = { $folder } has the playground, and high-water.js for figures.
site-pages-stay = The pages of an earlier call stay as they are.
site-preview = Open the link to see what happens in this Kafka cluster
site-figures-alone = The folder has no playground, so figures link to one only if their attribute `playground` names it.
site-figures-beside = The playground and the pages of an earlier call stay as they are.
site-single = { $file } has the playground, and opens offline. It can't read setups or logs, or look up errors.
site-single-replaced = The file had another script before, which is now replaced.
site-single-kept = The file keeps the script that it had.
site-single-masked = { $name }: passwords and keys are replaced by `***` in the web page
site-no-base = For pictures in previews and a sitemap, give the address of the folder with --base.
site-no-font = No usual font is installed, so the previews have no text. Install Noto Sans, and run this again.
site-no-han-font = No Chinese font is installed, so Chinese pages have the English previews. Noto Sans CJK would do.
site-about = See what happens to your data when Kafka brokers fail.
site-examples = Examples
site-errors = Errors
site-all-examples = Kafka failures, by example
site-all-errors = Kafka's errors and alerts
site-question = What does { $name } mean in Kafka?
site-card = What it means in Kafka, its causes, and what to check
site-simulated = These figures come from a simulated run of this script:
site-expectations = The script's expectations
site-sources = Read on:
site-open = Open the playground
progress-working = Working
progress-files = Going through the files
progress-running = Running the script
progress-checking = Checking the scripts
progress-searching = Trying failures
progress-advising = Trying settings
progress-finding-causes = Trying which faults were needed
progress-frames = Drawing frames
# $stage, $percent
progress-share = { $stage }: { $percent }%
# $number, $count, $time
tour-note = Note { $number } of { $count }, at { $time }
tour-older = { $label }, written before the script was changed
# $number, $count, $time
tour-step = Step { $number } of { $count }, at { $time }
tour-at = at { $time }
tour-simulated = Simulated with { $name }
tour-from-start = Play from the start
tour-next-note = Next note
tour-next-step = Next step
tour-to-end = Play to the end
tour-back = Back
# $number, $count
tour-place = { $number } of { $count }
tour-footer = { $title } · simulated
tour-present-keys = Space: next · 1–9: crash or start a broker · “.”: one message · Esc: leave
tour-to-prepared = Back to the prepared story (Esc)
tour-stop-presenting = Stop presenting
tour-notes = Play from the start to read the author's notes.
# $near, $all
tour-nearby = Only the nearest { $near } of { $all } notes are marked.
tour-steps = Play from the start to see what happened, step by step.

sandbox-tasks = Can you…
sandbox-hint = Hint
sandbox-done = Done
sandbox-open-run = Open that run
sandbox-open = Open this run in the playground
sandbox-copied = Copied
sandbox-cut = Cut off
sandbox-cut-help = from the other brokers
sandbox-slow-help = 1 s to the other brokers
sandbox-isr-became = The ISR became { $isr }.
sandbox-tap = Tap a broker's name to make it fail.
sandbox-heal = Repair its links
sandbox-forget = Clear the ticks
sandbox-waits-for-check = The partition is waiting for the controller, which checks for unclean elections only every { $time }. Crash and start a follower to have one at once.
sandbox-restarted = The cluster started again, because { $key } can't change while it runs.
sandbox-too-long = The cluster had run for a long time, so it started again.
sandbox-met-at-start = the goal `{ $goal }` is reached before the reader does anything: change the goal or the script
sandbox-no-setting = `{ $text }` is no setting: write a name, a setting and its values, such as `web acks=1,all`, with `;` between two settings

open-at = Highwater is open at { $address }
open-by-hand = Open this address in a browser: { $address }
open-saves = Your changes are saved to { $file }.
open-read-only = { $file } is read-only. Your changes are saved to a copy beside it.
open-stop = Press Ctrl+C to stop.
# $file, $copy
open-copied = Another program has changed { $file }. Your version is now in { $copy }.
# $file, $copy
open-copied-read-only = { $file } is read-only. Your version is now in { $copy }.

## Lessons: answers to choose from

lesson-none = none
lesson-no = no
lesson-yes = yes
lesson-failures = The failures are unchanged
lesson-settings = The cluster, its clients and their settings are unchanged
lesson-setting = The setting { $key } is unchanged
lesson-lines = The line “{ $start } …” is unchanged

## Lessons: what is wrong with one, for its author

lesson-no-title = the lesson has no title
lesson-no-title-help = begin the file with `# Title`
lesson-second-title = this is a second title
lesson-second-help = begin another step with `## Heading`
lesson-markup = lessons can't show this
lesson-markup-help = use paragraphs, lists, links, **bold**, *italics*, `code`, and headings with #, ##
lesson-unknown-block = lessons have no block of the kind ```{ $info }
lesson-second-block = this step already has a block ```{ $info }
lesson-open-block = this block has no end
lesson-open-block-help = write ``` on a line of its own below it
lesson-heading = this looks like a heading, but isn't one
lesson-heading-help = write # and a space before a title, ## and a space before a step
lesson-block-help = write ```hw for the script to start from, ```hw goal, or ```hw solution
lesson-no-script = this step has no script to start from
lesson-no-goal = this step has a solution, but no goal
lesson-no-goal-help = add a block ```hw goal with `expect` lines
lesson-no-solution = this step has a goal, but no solution
lesson-no-solution-help = add a block ```hw solution with the whole script
lesson-not-expect = a goal has only `expect` and `keep` lines
lesson-not-expect-help = move this line to the script
lesson-nothing-to-keep = `{ $words }` is no setting, and no line of the script begins with it
lesson-nothing-to-keep-help = write `keep acks`, `keep producer web` or `keep settings`
lesson-not-kept = the solution changes what this line keeps
lesson-met-at-start = the reader's first script already meets this goal
lesson-met-at-start-help = expect something that the reader has to change
lesson-missed = the solution doesn't meet this goal: the run gives { $found }
lesson-missed-help = change the goal or the solution
lesson-no-measure = no run can check this answer
lesson-no-measure-help = end the line with a measure and its value, such as leader of orders/0 = 2
lesson-several-answers = more than one answer fits this question
lesson-several-answers-help = end the line with `=` and one value, or with `> 0` for yes or no
lesson-wrong-answer = this answer is wrong: the run gives { $found }
lesson-wrong-answer-help = write this value, or change the script
lesson-not-listed = exactly one answer in the list below must be { $value }, which the run gives
lesson-not-listed-help = write answers as after `=`; if the list has no answers, put a line of text above it
lesson-too-long = the run reached its limit
lesson-too-long-help = shorten the run, or lower the rates of the producers
lesson-too-large = the lesson is too large: the limit is { $bytes } bytes, with the script of every step
lesson-too-large-help = divide it into several lessons

## Lessons: goals as sentences

goal-cluster = the cluster
# $subject, $broker
goal-on-broker = { $subject } on broker { $broker }
# $sentence, $time
goal-at = { $sentence } at { $time }
goal-at-end = { $sentence } when the run ends
goal-none = No records
goal-some = One or more records
goal-exactly =
    { $count ->
        [one] Exactly { $count } record
       *[other] Exactly { $count } records
    }
goal-not-exactly =
    { $count ->
        [one] More or fewer than { $count } record
       *[other] More or fewer than { $count } records
    }
goal-fewer =
    { $count ->
        [one] Fewer than { $count } record
       *[other] Fewer than { $count } records
    }
goal-up-to =
    { $count ->
        [one] At most { $count } record
       *[other] At most { $count } records
    }
goal-more =
    { $count ->
        [one] More than { $count } record
       *[other] More than { $count } records
    }
goal-no-fewer =
    { $count ->
        [one] At least { $count } record
       *[other] At least { $count } records
    }
goal-produced = { $records } sent
goal-acknowledged = { $records } acknowledged
goal-refused = { $records } refused
goal-timed-out = { $records } timed out
goal-pending = { $records } pending
goal-lost = { $records } lost
goal-at-risk = { $records } at risk
goal-duplicated = { $records } duplicated
goal-failed-but-present = { $records } refused or timed out, but written to the log
goal-is-none = { $what }: none
goal-is-some = { $what }: at least one
# $what, $value
goal-is = { $what } is { $value }
# $what, $value
goal-is-not = { $what } isn't { $value }
# $what, $value
goal-below = { $what } is below { $value }
# $what, $value
goal-at-most = { $what } is at most { $value }
# $what, $value
goal-above = { $what } is above { $value }
# $what, $value
goal-at-least = { $what } is at least { $value }
# $what, $value
goal-includes = { $what } includes { $value }
# $what, $value
goal-excludes = { $what } doesn't include { $value }
goal-leader = The leader of { $subject }
goal-leader-epoch = The leader epoch of { $subject }
goal-partition-epoch = The partition epoch of { $subject }
goal-isr = The ISR of { $subject }
goal-elr = The ELR of { $subject }
goal-last-known-leader = The last known leader of { $subject }
goal-replicas = The list of replicas of { $subject }
goal-isr-size = The number of replicas in the ISR of { $subject }
goal-high-watermark = The high watermark of { $subject }
goal-log-end = The log end offset of { $subject }
goal-truncated = The number of records truncated from { $subject }
goal-leaderless = The time that { $subject } had no leader
goal-leaders = The number of leaders of { $subject }
goal-unclean-elections = The number of unclean elections of { $subject }
goal-diverged = The list of offsets at which the replicas of { $subject } differ
goal-lost-values = The list of lost records of { $subject }
goal-duplicated-values = The list of duplicated records of { $subject }
goal-errors = The list of errors that { $subject } gets
goal-acks = The setting acks of { $subject }
goal-position = The position of { $subject }
goal-read = The number of records that { $subject } has read
goal-processed = { $records } processed
goal-skipped = { $records } skipped
goal-repeated = { $records } processed again
goal-reordered = { $records } out of order
goal-aborted = { $records } aborted
goal-hanging = { $records } hanging in a transaction
goal-hidden = { $records } committed but hidden
goal-exposed = { $records } visible without a commit
goal-written = { $records } in the output
# Stands for the number in "Exactly 200 records", where copies count once
goal-different = { $count } different
goal-written-again = { $records } in the output more than once
goal-unwritten = { $records } missing from the output
goal-last-stable-offset = The last stable offset of { $subject }
goal-committed-offset = The committed offset of group { $subject }
goal-lag = The lag of group { $subject }
goal-write-outage = The longest write outage of { $subject }
goal-read-outage = The longest read outage of { $subject }
goal-p99-latency = The p99 latency of { $subject }
goal-max-latency = The highest latency of { $subject }
goal-max-lag = The highest lag of { $subject }
goal-rebalances = The number of rebalances of group { $subject }

## The right command for an input

# $name, $command
signpost-script = { $name } is a script. To see its result, run: { $command }
# $name, $command
signpost-setup = { $name } is a setup. To see which failures it survives, run: { $command }
# $name, $command
signpost-folder = { $name } is a folder. To check the setups in it, run: { $command }
# $name, $docs, $lesson
signpost-document = { $name } is a document. Check its scripts with `{ $docs }`, or a lesson with `{ $lesson }`.
signpost-error = To see what this error means, run: { $command }
signpost-not-checked = Not checked: { $name } isn't a script. `highwater drill` checks a setup, and `highwater incident` reads logs.

## Waits: a sentence for each kind

# $who, $whom, $partition, $detail, $count
wait-response = { $who } waited for a response from { $whom }.
# $who, $whom, $partition, $detail, $count
wait-retry = { $who } kept trying to reach { $whom }.
# $who, $whom, $partition, $detail, $count
wait-backoff = { $who } backed off before the next attempt.
# $who, $whom, $partition, $detail, $count
wait-metadata = { $who } could ask only { $whom } for metadata.
# $who, $whom, $partition, $detail, $count
wait-metadata-age = { $who } got no error, so it didn't ask for new metadata.
# $who, $whom, $partition, $detail, $count
wait-earlier-records = The records of { $who } waited behind those for { $partition }.
# $who, $whom, $partition, $detail, $count
wait-batch-size = { $who } refused the batches, which are above max.message.bytes ({ $detail }).
# $who, $whom, $partition, $detail, $count
wait-record-size = { $who } didn't send its records, which are above its limit of { $detail } bytes.
# $who, $whom, $partition, $detail, $count
wait-sequence = After a batch that was too large, the leader refused the batches of { $who } as out of sequence.
# $who, $whom, $partition, $detail, $count
wait-keys = { $partition } has { $detail } of the keys of { $who }, and a key never goes to another partition.
# $who, $whom, $partition, $detail, $count
wait-client-failed = { $who } had stopped after a fatal error.
# $who, $whom, $partition, $detail, $count
wait-topic-deleted = { $who } needed { $partition }, whose topic was deleted.
# $who, $whom, $partition, $detail, $count
wait-read-replica = { $who } was reading from { $whom }, a follower.
# $who, $whom, $partition, $detail, $count
wait-log-end = The consumer's position, { $detail }, was beyond the end of the log on { $who }.
# $who, $whom, $partition, $detail, $count
wait-followers =
    { $count ->
        [one] { $who } could commit nothing in { $partition } without { $whom }, which was in its ISR.
       *[other] { $who } could commit nothing in { $partition } without { $whom }, which were in its ISR.
    }
# $who, $whom, $partition, $detail, $count
wait-recent-followers = { $who } could commit nothing in { $partition } without { $whom }: a replica outside the ISR counts too if it has caught up recently.
# $who, $whom, $partition, $detail, $count
wait-min-isr = The ISR of { $partition } was { $whom }, but acks=all needed { $detail } in-sync replicas (min.insync.replicas).
# $who, $whom, $partition, $detail, $count
wait-acks = The ISR of { $partition } was { $whom }, too small for acks={ $detail }.
# $who, $whom, $partition, $detail, $count
wait-high-watermark-check = { $who } could have committed the waiting records now, but a leader checks that only after a write, a fetch or a change of the ISR.
# $who, $whom, $partition, $detail, $count
wait-earlier-request = { $who } handles a connection's requests in order, and an earlier write to { $partition } was still waiting.
# $who, $whom, $partition, $detail, $count
wait-isr-change = { $who } had proposed another ISR, and waited for the controller to confirm it.
# $who, $whom, $partition, $detail, $count
wait-metadata-update = { $who } had not heard of the controller's latest change to { $partition }.
# $who, $whom, $partition, $detail, $count
wait-catch-up = { $who } had yet to catch up with { $whom }.
# $who, $whom, $partition, $detail, $count
wait-leader-throttle = { $whom } held { $who } back to keep to leader.replication.throttled.rate ({ $detail }/s), which includes what followers in the ISR fetch.
# $who, $whom, $partition, $detail, $count
wait-follower-throttle = { $who } put fetches off to keep to follower.replication.throttled.rate ({ $detail }/s).
# $who, $whom, $partition, $detail, $count
wait-in-sync = { $whom } had to join the ISR of { $partition } first.
# $who, $whom, $partition, $detail, $count
wait-registration = { $who } could not register while the old process still had a session.
# $who, $whom, $partition, $detail, $count
wait-log-recovery =
    { $count ->
        [one] { $who } was loading logs.
       *[other] { $who } were loading logs.
    }
# $who, $whom, $partition, $detail, $count
wait-unclean-recovery = After an unclean stop, { $who } first had to recover { $detail } of logs.
# $who, $whom, $partition, $detail, $count
wait-repeated-recovery = The last recovery was cut short, so { $who } had to start over with { $detail } of logs.
# $who, $whom, $partition, $detail, $count
wait-shutdown = { $who } waited for the controller's consent to shut down.
# $who, $whom, $partition, $detail, $count
wait-broker-session =
    { $count ->
        [one] { $who } waited for the session of { $whom } to expire.
       *[other] { $who } waited for the sessions of { $whom } to expire.
    }
# $who, $whom, $partition, $detail, $count
wait-new-broker-session = On becoming active, { $who } had given { $whom } a whole new session, and now waited for that to expire.
# $who, $whom, $partition, $detail, $count
wait-eligible-replica = { $partition } had no leader, and only { $whom } could be elected.
# $who, $whom, $partition, $detail, $count
wait-out-of-sync =
    { $count ->
        [one] { $whom } ran, but was out of sync (unclean.leader.election.enable=false).
       *[other] { $whom } ran, but were out of sync (unclean.leader.election.enable=false).
    }
# $who, $whom, $partition, $detail, $count
wait-unclean-election = An unclean election was allowed by now, but { $who } had not tried one yet.
# $who, $whom, $partition, $detail, $count
wait-new-leader = { $whom } led { $partition }, but { $who } had not turned to it yet.
# $who, $whom, $partition, $detail, $count
wait-controller = Without { $whom }, nobody could change a leader or an ISR.
# $who, $whom, $partition, $detail, $count
wait-quorum = No majority of the { $detail } controllers was available, so nobody could change a leader or an ISR.
# $who, $whom, $partition, $detail, $count
wait-controller-election = The controllers first had to elect an active one. They give up on the old one after controller.quorum.fetch.timeout.ms ({ $detail }).
# $who, $whom, $partition, $detail, $count
wait-group-coordinator = { $who } needed the group's coordinator, the leader of { $partition }.
# $who, $whom, $partition, $detail, $count
wait-commit = { $who } did nothing but wait for a response to its commit from the coordinator, the leader of { $partition }.
# $who, $whom, $partition, $detail, $count
wait-internal-topic = { $who } found no coordinator: the cluster has fewer brokers than the replication factor of the coordinator's topic (offsets.topic.replication.factor, transaction.state.log.replication.factor).
# $who, $whom, $partition, $detail, $count
wait-member-session = The coordinator waited for the session of { $whom } to expire.
# $who, $whom, $partition, $detail, $count
wait-old-member-session = { $whom } had come back as a new member, but the old member still had the partitions.
# $who, $whom, $partition, $detail, $count
wait-rebalance = The group's rebalance waited for { $whom }.
# $who, $whom, $partition, $detail, $count
wait-initial-rebalance = The group had been empty, so the coordinator waited for further members.
# $who, $whom, $partition, $detail, $count
wait-heartbeat = { $who } could learn of the change only with the next heartbeat.
# $who, $whom, $partition, $detail, $count
wait-processing = { $who } was still processing earlier records.
# $who, $whom, $partition, $detail, $count
wait-output = { $who } waited for its producer.
# $who, $whom, $partition, $detail, $count
wait-no-member = No member of the group was running.
# $who, $whom, $partition, $detail, $count
wait-transaction-coordinator = { $who } needed the transaction's coordinator, the leader of { $partition }.
# $who, $whom, $partition, $detail, $count
wait-open-transaction = An open transaction of { $whom } held the last stable offset of { $partition } back, and read_committed reads no further.
# $who, $whom, $partition, $detail, $count
wait-transaction-end = Only the producer's commit or abort, or a timeout, could end the transaction.
# $who, $whom, $partition, $detail, $count
wait-marker = The transaction was decided, but { $who } had yet to get its marker into { $partition }.
# $who, $whom, $partition, $detail, $count
wait-lost-marker = No coordinator had a marker to send for that transaction.
# $who, $whom, $partition, $detail, $count
wait-down =
    { $count ->
        [one] { $who } was down.
       *[other] { $who } were down.
    }
# $who, $whom, $partition, $detail, $count
wait-power-off = { $who } had no power.
# $who, $whom, $partition, $detail, $count
wait-paused =
    { $count ->
        [one] { $who } was paused.
       *[other] { $who } were paused.
    }
# $who, $whom, $partition, $detail, $count
wait-starting =
    { $count ->
        [one] { $who } was still starting.
       *[other] { $who } were still starting.
    }
# $who, $whom, $partition, $detail, $count
wait-log-dir-failed = The disk with { $partition } had failed on { $who }.
# $who, $whom, $partition, $detail, $count
wait-disk-full = The disk was full on { $who }.
# $who, $whom, $partition, $detail, $count
wait-log-dir-offline = The disk had been full on { $who }, and its log directory stays offline until a restart.
# $who, $whom, $partition, $detail, $count
wait-slow-disk = Each write to disk took { $detail } on { $who }.
# $who, $whom, $partition, $detail, $count
wait-slow-broker = Each request took { $detail } on { $who }.
# $who, $whom, $partition, $detail, $count
wait-backlog =
    { $count ->
        [one] { $who } was finishing slow work.
       *[other] { $who } were finishing slow work.
    }
# $who, $whom, $partition, $detail, $count
wait-cut = { $who } could not reach { $whom }.
# $who, $whom, $partition, $detail, $count
wait-requests-cut = The requests of { $who } didn't reach { $whom }.
# $who, $whom, $partition, $detail, $count
wait-responses-cut = The requests of { $who } reached { $whom }, but the cut held the responses up.
# $who, $whom, $partition, $detail, $count
wait-slow-link = The link between { $who } and { $whom } had a delay of { $detail }.
# $who, $whom, $partition, $detail, $count
wait-bandwidth = The link between { $who } and { $whom } carried only { $detail }/s.
# $who, $whom, $partition, $detail, $count
wait-dead-connection = A machine that loses power closes no connections, so { $who } still trusted its connection to { $whom }.
# $who, $whom, $partition, $detail, $count
wait-isr-join = { $who } had every record, and needed one more fetch to rejoin the ISR.
# $who, $whom, $partition, $detail, $count
wait-no-controller = No broker was the controller, so nobody could change a leader.
# $who, $whom, $partition, $detail, $count
wait-sending = { $who } went on sending to { $whom }: with acks=0 it expects no response, and notices only a closed connection.
# $who, $whom, $partition, $detail, $count
wait-isr-write = { $who } was writing another ISR to ZooKeeper. Meanwhile a leader holds the partition's lock, and appends nothing.
# $who, $whom, $partition, $detail, $count
wait-state-min-isr = The ISR of { $partition } was { $whom }, but the coordinator needed { $detail } in-sync replicas for its log (transaction.state.log.min.isr).
# $who, $whom, $partition, $detail, $count
wait-read-min-isr = The high watermark of { $partition } stood still: its ISR was { $whom }, and min.insync.replicas is { $detail }.
# $who, $whom, $partition, $detail, $count
wait-takeover = { $who } asked for the transactional id that { $whom } still used. The coordinator grants that only when no transaction is open, and aborts each open one first.
# $who, $whom, $partition, $detail, $count
wait-next-commit = The coordinator was available, but { $who } commits only at intervals (auto.commit.interval.ms).
# $who, $whom, $partition, $detail, $count
wait-first-election = The controllers first had to elect an active one.
# $who, $whom, $partition, $detail, $count
wait-abort = The transaction of { $who } had failed, so every write failed until the application aborted it.
wait-repeated-call = A commit or abort of { $who } had timed out, so every write failed until the application repeated that call.
# $who, $whom, $partition, $detail, $count
wait-only-coordinator = The transaction could not end without its coordinator, the leader of { $partition }.

## Waits: the notes in the picture

# $who, $whom, $partition, $detail, $count
awaited-response = waits for { $whom }
# $who, $whom, $partition, $detail, $count
awaited-retry = tries again
# $who, $whom, $partition, $detail, $count
awaited-backoff = pauses before a retry
# $who, $whom, $partition, $detail, $count
awaited-metadata = needs metadata
# $who, $whom, $partition, $detail, $count
awaited-metadata-age = has old metadata
# $who, $whom, $partition, $detail, $count
awaited-earlier-records = waits behind { $partition }
# $who, $whom, $partition, $detail, $count
awaited-batch-size = batches too large
# $who, $whom, $partition, $detail, $count
awaited-record-size = records too large
# $who, $whom, $partition, $detail, $count
awaited-keys = keys tied to { $partition }
    .short = tied by keys
# $who, $whom, $partition, $detail, $count
awaited-earlier-request = waits behind { $partition }
# $who, $whom, $partition, $detail, $count
awaited-read-replica = waits for { $whom }
# $who, $whom, $partition, $detail, $count
awaited-followers = waits for { $whom }
# $who, $whom, $partition, $detail, $count
awaited-recent-followers = waits for { $whom }
# $who, $whom, $partition, $detail, $count
awaited-high-watermark-check = waits for a write or fetch
# $who, $whom, $partition, $detail, $count
awaited-topic-deleted = its topic is deleted
# $who, $whom, $partition, $detail, $count
awaited-isr-change = waits for the new ISR
# $who, $whom, $partition, $detail, $count
awaited-metadata-update = has old metadata
# $who, $whom, $partition, $detail, $count
awaited-registration = waits for its old session
# $who, $whom, $partition, $detail, $count
awaited-log-recovery = loads its logs
# $who, $whom, $partition, $detail, $count
awaited-new-leader = hasn't found { $whom }
# $who, $whom, $partition, $detail, $count
awaited-group-coordinator = waits for the coordinator
    .short = needs coordinator
# $who, $whom, $partition, $detail, $count
awaited-commit = waits for a commit
# $who, $whom, $partition, $detail, $count
awaited-transaction-coordinator = waits for the coordinator
    .short = needs coordinator
# $who, $whom, $partition, $detail, $count
awaited-open-transaction = waits for a transaction
# $who, $whom, $partition, $detail, $count
awaited-heartbeat = waits for a heartbeat
# $who, $whom, $partition, $detail, $count
awaited-output = waits for its producer
# $who, $whom, $partition, $detail, $count
awaited-dead-connection = dead connection
# $who, $whom, $partition, $detail, $count
awaited-isr-write = waits for ZooKeeper

## The life of records: a sentence for each stage

# $who, $whom, $detail, $count
life-acked-alone =
    { $count ->
        [one] { $who } accepted { $count } record without waiting for followers ({ $detail }).
       *[other] { $who } accepted { $count } records without waiting for followers ({ $detail }).
    }
# $who, $whom, $detail, $count
life-acked-by-only-replica =
    { $count ->
        [one] { $who }, the only replica, acknowledged { $count } record.
       *[other] { $who }, the only replica, acknowledged { $count } records.
    }
# $who, $whom, $detail, $count
life-acked-by-isr =
    { $count ->
        [one] { $who } acknowledged { $count } record ({ $detail }).
       *[other] { $who } acknowledged { $count } records ({ $detail }).
    }
# $who, $whom, $detail, $count
life-acked-by-fewer =
    { $count ->
        [one] { $who } acknowledged { $count } record with the ISR { $whom } ({ $detail }).
       *[other] { $who } acknowledged { $count } records with the ISR { $whom } ({ $detail }).
    }
# $who, $whom, $detail, $count
life-acked-unaware =
    { $count ->
        [one] { $who }, no longer the leader, accepted { $count } record.
       *[other] { $who }, no longer the leader, accepted { $count } records.
    }
# $who, $whom, $detail, $count
life-unasked =
    { $count ->
        [one] { $who } wrote { $count } record that needed no response ({ $detail }).
       *[other] { $who } wrote { $count } records that needed no response ({ $detail }).
    }
# $who, $whom, $detail, $count
life-never-written =
    { $count ->
        [one] { $who } sent { $count } record that no leader wrote.
       *[other] { $who } sent { $count } records that no leader wrote.
    }
# $who, $whom, $detail, $count
life-written =
    { $count ->
        [one] { $who } wrote { $count } record of { $whom }.
       *[other] { $who } wrote { $count } records of { $whom }.
    }
# $who, $whom, $detail, $count
life-first-written =
    { $count ->
        [one] { $who } wrote { $count } record of { $whom }.
       *[other] { $who } wrote { $count } records of { $whom }.
    }
# $who, $whom, $detail, $count
life-written-again =
    { $count ->
        [one] { $who } wrote { $count } duplicate record for { $whom }.
       *[other] { $who } wrote { $count } duplicate records for { $whom }.
    }
# $who, $whom, $detail, $count
life-written-late =
    { $count ->
        [one] { $who } wrote { $count } record after later ones.
       *[other] { $who } wrote { $count } records after later ones.
    }
# $who, $whom, $detail, $count
life-expired =
    { $count ->
        [one] { $who } gave up on { $count } record after { $detail }.
       *[other] { $who } gave up on { $count } records after { $detail }.
    }
# $who, $whom, $detail, $count
life-blocked =
    { $count ->
        [one] In { $who }, `send` failed for { $count } record after { $detail }, because buffer.memory was full.
       *[other] In { $who }, `send` failed for { $count } records after { $detail }, because buffer.memory was full.
    }
# $who, $whom, $detail, $count
life-out-of-retries =
    { $count ->
        [one] { $who } gave up on { $count } record after { $whom } ({ $detail }).
       *[other] { $who } gave up on { $count } records after { $whom } ({ $detail }).
    }
# $who, $whom, $detail, $count
life-refused =
    { $count ->
        [one] { $count } record of { $who } failed with { $whom }, which the producer didn't retry.
       *[other] { $count } records of { $who } failed with { $whom }, which the producer didn't retry.
    }
# $who, $whom, $detail, $count
life-died =
    { $count ->
        [one] { $who } ended with { $count } record still unanswered.
       *[other] { $who } ended with { $count } records still unanswered.
    }
# $who, $whom, $detail, $count
life-sent =
    { $count ->
        [one] The application gave { $who } { $count } record.
       *[other] The application gave { $who } { $count } records.
    }
# $who, $whom, $detail, $count
life-unanswered = { $who } had no response within { $detail }, and tried again.
# $who, $whom, $detail, $count
life-retried = { $who } got { $whom }, and tried again.
# $who, $whom, $detail, $count
life-too-large = They were too large for { $who }, with { $detail }.
# $who, $whom, $detail, $count
life-read =
    { $count ->
        [one] { $who } read { $count } record.
       *[other] { $who } read { $count } records.
    }
# $who, $whom, $detail, $count
life-truncated =
    { $count ->
        [one] { $who } truncated { $count } record.
       *[other] { $who } truncated { $count } records.
    }
# $who, $whom, $detail, $count
life-unflushed =
    { $count ->
        [one] { $who } lost power before flushing { $count } record.
       *[other] { $who } lost power before flushing { $count } records.
    }
# $who, $whom, $detail, $count
life-disk-lost =
    { $count ->
        [one] { $who } lost { $count } record with the log.
       *[other] { $who } lost { $count } records with the log.
    }
# $who, $whom, $detail, $count
life-stranded =
    { $count ->
        [one] { $who } still had { $count } record, but only the leader's log counts.
       *[other] { $who } still had { $count } records, but only the leader's log counts.
    }
# $who, $whom, $detail, $count
life-in-log =
    { $count ->
        [one] { $count } record is in the log all the same.
       *[other] { $count } records are in the log all the same.
    }
# $who, $whom, $detail, $count
life-not-in-log =
    { $count ->
        [one] { $count } record is not in the log.
       *[other] { $count } records are not in the log.
    }
# $who, $whom, $detail, $count
life-committed =
    { $count ->
        [one] { $who } committed the transaction with { $count } record.
       *[other] { $who } committed the transaction with { $count } records.
    }
# $who, $whom, $detail, $count
life-aborted =
    { $count ->
        [one] { $who } aborted the transaction with { $count } record.
       *[other] { $who } aborted the transaction with { $count } records.
    }
# $who, $whom, $detail, $count
life-lacked =
    { $count ->
        [one] { $who } became leader without { $count } record.
       *[other] { $who } became leader without { $count } records.
    }
# $who, $whom, $detail, $count
life-copied =
    { $count ->
        [one] { $who } copied { $count } record.
       *[other] { $who } copied { $count } records.
    }
# $who, $whom, $detail, $count
life-acked =
    { $count ->
        [one] { $who } acknowledged { $count } record.
       *[other] { $who } acknowledged { $count } records.
    }
# $who, $whom, $detail, $count
life-joined = { $who } had joined the group, which began a rebalance.
# $who, $whom, $detail, $count
life-left = { $who } had left the group, which began a rebalance.
# $who, $whom, $detail, $count
life-expelled = The coordinator had removed { $who } after { $detail } without a heartbeat.
# $who, $whom, $detail, $count
life-cancelled =
    { $count ->
        [one] The coordinator aborted { $count } record.
       *[other] The coordinator aborted { $count } records.
    }
# $who, $whom, $detail, $count
life-loaded = On loading the group, { $who } had given each member a whole new session.
# $who, $whom, $detail, $count
life-unreplicated = The leader could not commit the records within { $detail }. So { $who } got REQUEST_TIMED_OUT, and tried again.
# $who, $whom, $detail, $count
life-unknown-topic =
    { $count ->
        [one] In { $who }, `send` failed for { $count } record after { $detail }, because it had no metadata for the topic.
       *[other] In { $who }, `send` failed for { $count } records after { $detail }, because it had no metadata for the topic.
    }

## Stories of harms

# $time, $text
story-at = At { $time }: { $text }
# $key, $value
story-setting = { $key } ({ $value })
story-a-producer = a producer
story-unknown = Highwater can't tell what the wait was for.
# $client, $broker
story-found-leader = { $client } had to find the new leader, { $broker }, and try again.
story-tried-again = Nothing was in the way any more, and { $client } only had to try again.
story-retried = Meanwhile the producer retried after { $errors }.
# $setting, $since, $time
story-ran-out = Counted from { $since }, { $setting } ran out at { $time }.
# $setting, $since, $end, $time
story-checked = Counted from { $since }, { $setting } ran out at { $end }, and the next check was at { $time }.
story-pause-ended = Such pauses are based on { $setting }.
# $setting, $time
story-open-before = The run ended before { $setting } was due, at { $time }.
# $count, $tried
story-timing = It depends on timing: { $count } of { $tried } nearby instants have this harm.
story-only-shifts = It happens at nearby instants without { $lines } too.
story-last-heartbeat = the last heartbeat at { $time }
story-last-caught-up = when the follower was last caught up, at { $time }
story-heading = What happened
story-replay = The rest is a replay. Its faults and its producer are assumed, and other faults may fit the logs too.
story-fixed-timeout = a fixed timeout
story-long-transactions = The application commits only every { $length } (transaction.interval).

## Short names of the harms that `diff` has no text for

harm-lost = lost
harm-skipped = skipped
harm-at-risk = at risk
harm-duplicated = duplicated
harm-repeated = repeated
harm-reordered = out of order
harm-failed = failed
harm-writes = no writes
harm-reads = no reads
harm-idle = no reads
harm-unwritten = missing from the output
harm-exposed = wrongly visible
harm-hanging = in a hanging transaction
harm-never-read = groups that never read
harm-diverged = diverged logs
harm-written-again = in the output again
harm-missed = missed
harm-member-failed = errors of members
harm-looping = rounds without progress
harm-producer-failed = failed producers
harm-processed-out-of-order = processed out of order
harm-read-aborted = read although aborted
harm-aborted = aborted
harm-offset-went-back = offsets that went back
harm-offset-beyond-end = offsets beyond the log
harm-slow = slow writes
harm-commits-stuck = no commits
harm-behind = read slowly
harm-lagging = read slowly
harm-write-limit = write outage over limit
harm-read-limit = read outage over limit
harm-idle-limit = read outage over limit
harm-p99-limit = p99 latency over limit
harm-latency-limit = max latency over limit
harm-lag-limit = max lag over limit
harm-leaderless = no leader
harm-read-and-gone = read and gone
harm-processed-and-gone = processed and gone
harm-unfinished = unfinished operations

## A real program against the simulated cluster

cluster-ready = The cluster is ready: above are its bootstrap servers and `HIGHWATER_URL`. Its time starts at the first request. Press Ctrl+C to stop.
cluster-waits-for-program = Waiting for the program to end. Press Ctrl+C again to kill it.
cluster-nothing-connected = Nothing connected to the cluster. Give your program the address in `KAFKA_BOOTSTRAP_SERVERS`, or choose the port with `--port`.
cluster-result-passed = Passed. { $reason }
cluster-result-failed = Failed. { $reason }
cluster-result-cant-tell = Can't tell. { $reason }
cluster-allowed = { $harm } An `expect` allows that.
cluster-to-allow = To pass without this check, add `expect records { $measure } >= 0` to a script.
cluster-none-acknowledged = The program sent records, but the brokers acknowledged none.
cluster-none-fetched = The program asked for records, but got none.
cluster-no-records = The program connected, and neither wrote nor read records.
cluster-nothing-checked = So nothing was checked. If that is intended, add `expect records acknowledged = 0` to a script.
cluster-skipped = Records that the program committed past, and never fetched: { $count }.
cluster-fetched-after-commit = Records that the program committed past, and fetched only later: { $count }. If another consumer fetched them, they were skipped. Give each consumer its own `client.id`.
cluster-shared-client-id = Consumers with the same `client.id` fetched the same records of { $topic }, which can hide a skip. Give each consumer its own.
cluster-reset-past = Records that a group never fetched, because its offsets were changed from outside: { $count }. That counts as a reset, not as a skip.
cluster-created-again = The program read { $topic } after it was created again. Whether a consumer kept its old offset and skipped records wasn't checked.
cluster-stays-deleted = Deleted records stay deleted here. In Kafka, they can return after a crash.
cluster-deletes-topics = Topics can be deleted here, although `delete.topic.enable` is false.
cluster-skipped-on-purpose = If it seeks forward on purpose, add `expect records skipped >= 0` to the script.
cluster-deleted-at-risk = A topic was deleted before that was decided. Let your test wait for the election before it cleans up.
cluster-stopped = Highwater stopped the program, and the run ended at { $time }.
cluster-signalled = A signal stopped the run at { $time }.
cluster-time-limit = `--time-limit` stopped the run at { $time }.
cluster-no-goal = The program may not have finished. Give tests more time. For a service, add a goal such as `expect records acknowledged >= 100`.
cluster-jumped = The clock jumped by { $length } across a fault, so the program may have missed it. Run it again on a less busy machine.
# $line, $text
cluster-not-yet = Line { $line } hasn't happened yet: { $text }
cluster-out-of-files = Highwater has run out of file descriptors, so new connections wait. Raise the limit with `ulimit -n`, or close unused clients.
# $count, $all
cluster-lost =
    { $count ->
        [one] { $count } of { $all } acknowledged records was lost.
       *[other] { $count } of { $all } acknowledged records were lost.
    }
# $count, $all
cluster-undecided = { $count } of { $all } acknowledged records can still be lost: that depends on what happens next.
cluster-none-lost =
    { $count ->
        [one] No acknowledged record of the program was lost in this run. The brokers acknowledged { $count } record.
       *[other] No acknowledged record of the program was lost in this run. The brokers acknowledged { $count } records.
    }
# $count, $partition, $offset, $acks, $when
cluster-place =
    { $count ->
        [one] { $count } in { $partition } at offset { $offset }, with acks={ $acks }, acknowledged { $when }.
       *[other] { $count } in { $partition } from offset { $offset } on, with acks={ $acks }, acknowledged { $when }.
    }
# $count, $partition, $when
cluster-no-place = { $count } for { $partition }, with acks=0, sent { $when }.
# $broker, $time
cluster-elected = Broker { $broker } was elected without them at { $time }.
# $broker, $time
cluster-elected-uncleanly = Broker { $broker } won an unclean election without them at { $time }.
cluster-never-written = No log ever had them.
# $place, $why
cluster-and-why = { $place } { $why }
cluster-more-places = `--report` lists { $count } more.
cluster-acks-0 = With acks=0, a record counts as acknowledged once it arrives here. Any that the program wrote into a closed connection aren't counted.
cluster-aborted = Records in aborted transactions: { $count }.
cluster-open = Records in transactions that are still open: { $count }.
cluster-hanging = Records in transactions that no coordinator will end: { $count }.
cluster-exposed = Records that consumers can read although their transaction was aborted: { $count }.
cluster-expired = Records that were deleted by retention or on request: { $count }.
cluster-expired-in-transactions = Records of transactions that were deleted before the end: { $count }. Whether a fault turned their commit or abort wasn't checked.
cluster-written-again = Records that are in the log again, in identical batches: { $count }.
cluster-held-back = Further records that `read_committed` can't read, because an unfinished transaction comes first: { $count }.
cluster-unacknowledged = Records that are in a log, but weren't acknowledged: { $count }. Any that the program sent again are duplicates.
cluster-own-topics = Topics that the program created, and that aren't in the script: { $topics }.
cluster-unknown-topics = Topics that the script names, and that never existed: { $topics }. Check their spelling.
# $limit, $room
cluster-no-room = A topic wasn't created or grown: Highwater simulates at most { $limit } partitions at once, with those of internal topics. There was room for { $room } more. Delete the topics that the program no longer needs.
# $topics, $partitions
cluster-no-ids = A topic wasn't created or grown: one run can create at most { $topics } topics and { $partitions } partitions, deleted ones included. Start another cluster for the rest.
# $error, $count
cluster-refused = Batches that the brokers refused with { $error }: { $count }.
cluster-fetched =
    { $count ->
        [one] The program fetched { $count } record.
       *[other] The program fetched { $count } records.
    }
cluster-fetched-again = Records that it fetched again: { $count }.
# $group, $committed, $lag
cluster-group = Group { $group } has committed { $committed }, and its lag is { $lag }.
cluster-no-commit = No offset was committed.
# $line, $text
cluster-no-request = Line { $line } never happened, because its request didn't come: { $text }
# $partition, $count
cluster-unfetched = Records of { $partition } that it went past and never fetched: { $count }.
# $name, $acknowledged, $lost
cluster-of-producer = The script's producer { $name }: { $acknowledged } acknowledged, { $lost } lost.
# $line, $time, $text
cluster-too-late = Line { $line } never happened, because the run ended at { $time }: { $text }
# $line, $text
cluster-no-effect = Line { $line } had no effect: { $text }
cluster-failed = The program failed ({ $status }).
cluster-behind = The simulation fell up to { $length } behind the clock, so the program saw slower brokers than the script has.
# $time, $limit
cluster-limit = The cluster stopped at { $time }, at its limit of { $limit }. It is made for tests, and keeps everything in memory.
cluster-limit-events = { $count } events
cluster-limit-ids = { $count } producers, groups or transactional ids
cluster-limit-records = { $count } records
# $broker, $reason
cluster-closed = Closed a connection to broker { $broker }: { $reason }.
cluster-tls = it speaks TLS, so set `security.protocol=PLAINTEXT`
cluster-sasl = it asks for SASL, so set `security.protocol=PLAINTEXT`
# $size, $limit
cluster-too-large = its request has { $size } bytes, and the limit is { $limit }
cluster-unreadable = what it sent isn't a valid Kafka request
cluster-not-served = Highwater doesn't serve { $request } requests
# $version, $request, $min, $max
cluster-version-not-served = it sent version { $version } of { $request }, and Highwater serves versions { $min } to { $max }
cluster-unread = the program doesn't read its responses
cluster-log-dir-move = Choosing a replica's log directory isn't simulated. Write `any` in the plan's `log_dirs`.
cluster-too-many-connections = { $count } connections are open already
# $setup, $brokers
cluster-of-setup = The brokers of { $setup }, with their ports on 127.0.0.1: { $brokers }.
cluster-which-setup = the files have several setups. Which one should run?
cluster-no-such-setup = the files have no setup with the name { $name }
cluster-choose-setup = add one of these options:
cluster-first-setup = The files have several setups, and only the first one runs. For another, add one of these options: { $options }
# $broker, $brokers
cluster-not-in-setup = the setup has no broker { $broker }. Its brokers are { $brokers }
cluster-port-taken = port { $port } isn't free, so your program might reach whatever is there, such as a real Kafka
cluster-port-taken-help = stop that, or choose other ports with `--port` and let the program use `KAFKA_BOOTSTRAP_SERVERS`
cluster-secured = The setup has listeners with TLS or SASL. These brokers have neither, so your program needs `security.protocol=PLAINTEXT`.
cluster-shell-variables = Compose would take { $names } from your shell, and Highwater doesn't. If the brokers depend on that, put the values into `.env`.
cluster-reduced = The setup is too large to run whole, so some of its topics or partitions are missing. Declare those that you need in a script.
cluster-newer-requests = The rules and defaults are those of Kafka { $kafka }, but the brokers also accept newer requests, which { $kafka } would refuse.
cluster-without-zookeeper = A KRaft controller runs in place of ZooKeeper. Elections and replication follow Kafka 4.0, and the brokers accept newer requests. The defaults, the session timeout and the rules of `min.insync.replicas` are those of { $kafka }.
# $topic, $key
cluster-not-simulated = Topic { $topic } has `{ $key }`, which isn't simulated.
cluster-broker-setting = The program changed `{ $key }` of brokers. That change isn't simulated.
# $topic, $key
cluster-no-coordinator = There is no coordinator, because `{ $topic }` needs more brokers. Add `cluster { $key }=1` to the script.
cluster-scripted-group = Group { $group } belongs to the script's consumers. Give the program another `group.id`.
cluster-no-consumer-protocol = `group.protocol=consumer` needs Kafka 4.0 or later. Use `classic`, or a newer release.
cluster-unicode-class = A subscription with `\p` in its regular expression was refused, although Kafka may accept it. Write a range such as `[a-z]`.
# $sequence, $partition
cluster-reused-sequence = The client reused sequence number { $sequence } for another record of { $partition }. The broker took that for a retry, and acknowledged it without storing it.
cluster-only-actions = Only actions can be added while the cluster runs. Write for example `crash broker 1 for 5s`.
cluster-past = The run is at { $time } already. Write a later time, or leave out `at` to have it happen now.
cluster-replayed = The replay reached the same hash, { $hash }.
# $version, $writer
cluster-no-verdict = There is no verdict: Highwater { $version } can't replay this journal of Highwater { $writer }.
# $found, $wanted
cluster-replay-differs = The simulation has changed: the replay reached hash { $found }, not { $wanted }. The program might now send other requests.
cluster-replay-script-errors = The journal's script has errors in this version.
cluster-replay-unknown-requests = This version can't carry out the journal's requests.
# $version, $status
cluster-saved-result = Highwater { $version } ended with exit status { $status } and this result, which wasn't checked again:
cluster-no-saved-result = The journal has no saved result.
cluster-run-again = For a verdict, run the program again with this script, or replay the journal with Highwater { $version }.
cluster-journal-script = Script
cluster-journal-requests = Requests
cluster-limit-unnamed = The cluster stopped at { $time }, at one of its limits. The journal doesn't say which.
cluster-failed-originally = The run failed in Highwater { $version }, which wrote the journal, so the replay fails too.
cluster-box-fetched = { $count } fetched
cluster-box-refused = batches refused: { $count }
cluster-page-title = Live cluster
cluster-page-not-started = The run starts at the first request.
cluster-page-running = Running for { $time }
cluster-page-ended = The run ended at { $time }.
cluster-page-gone = Highwater has stopped or doesn't respond, so this page is out of date. The terminal has the result.
cluster-page-differs = This page's replay differs from the running cluster, so there is no picture. That is a bug in Highwater. The result in the terminal isn't affected.
cluster-page-empty = There is no topic yet. Connect your program to the bootstrap servers, and write to a topic.
cluster-page-hint = Click a broker to crash it, or to start it again.
cluster-page-line = Any other fault, as a line of script
cluster-page-add = Add the line

## A test of a service

service-warning = Your program will be started and killed many times. Give it only a database that is meant for tests.
service-warning-job = Your program will be started many times, and may be killed. Give it only a database that is meant for tests.
service-forecast = This takes about { $minutes } min for a quick program. Findings make it longer.
service-jobs-advice = With `--jobs 10` it takes about { $minutes } min. That is safe if copies of your program share no port, file or database.
service-forecast-longer = For this program, the scenarios take about { $minutes } min.
service-scenarios = Scenarios
# $name, $text
service-named = { $name }: { $text }
service-progress-healthy = the program works
service-progress-passed = nothing found
service-progress-failed = found something
service-progress-cant-tell = can't tell
service-not-side-by-side = Two healthy runs side by side didn't both work, so the runs go one at a time.
service-leader-cut = A leader is cut from its followers, and crashes 4 s later.
service-writes-refused = For 25 s, the output's topics have too few in-sync replicas.
service-writes-fail = For 8 s, each write to the output's topics fails with an error that clients don't retry.
service-outage = All brokers crash for 25 s.
service-long-outage = All brokers crash for 330 s.
service-lost-answer = Writes get no response, until their connections close.
service-kill-after-commit = A commit succeeds, and the program is killed before the response.
service-kill-before-commit = The program is killed at its first commit, which never arrives.
service-evicted = The program is paused for 11 s during a commit, and loses its partitions.
service-kill-unsent = The program's writes stop getting through, until it is killed.
service-cold-start = The first broker is down before the program starts, and stays down.
service-malformed = Five malformed records come among good ones.
service-backlog-kill = A backlog builds up. The program is killed during it, and again at its next commit.
service-deployment = The program is deployed again while it has work to do.
service-dependency-down = `--break` takes the program's dependency down for 15 s.
service-own-faults = The faults of your file.
service-name-outputs = Change the topic's name to the one that your program writes to.
service-took-too-long = it didn't end within { $seconds } s
service-interrupted = The test was interrupted.
service-unfinished = The test didn't get to its end.
service-ended-early = The program wasn't started again. Give each `crash program` and `stop program` a length, such as `for 1s`.
service-failed-early = The program failed before any fault ({ $status }).
service-exited-early = The program ended before any fault. With `--input` or `--send`, it must run until it is stopped.
service-done-early = The program ended before the fault began. Give it more work, or an earlier fault.
service-it-printed = It printed: { $line }
service-frequent-error = Its most frequent error: { $line }
service-gave-no-result = The program gave no result.
# $partition, $offset
service-never-past = It fetched { $partition } at offset { $offset }, and never got past it.
service-other-sample = If it needs another key or a header, set them in a `.record` sample: see `--help`.
# $topics, $first
service-missing-topics = It asked for topics that didn't exist: { $topics }. If it needs them, write a script with a line such as `topic { $first }` for each, and name that file after `test`.
service-only-dead-letters = On a healthy cluster, every id went to { $topics }, which is named like a dead-letter topic. Use a sample that the program accepts.
service-kill-failed = `--kill` failed ({ $error }). End any copy of the service that is left.
service-break-failed = `--break` failed ({ $error }).
service-mend-failed = `--mend` failed ({ $error }), so the dependency may still be down.
service-send-failed = `--send` failed ({ $error }).
service-results-failed = `--results` failed ({ $error }).
service-never-read = The program connected, but never read { $topics }. Check the topic's name in `--input`. For a slow start, raise `--wait`.
# $topics, $others
service-reads-others = The program never read { $topics }. It reads { $others }: name that in `--input`.
service-wrote-nothing = The program wrote nothing to Kafka. Add `--results` with a command that prints what it has stored.
service-no-id-written = Nothing that the program wrote has an id, such as { $id }. Put the id where it reaches the output, or add `--results`.
service-no-id-printed = `--results` printed no id, such as { $id }. Put the id into a field that is stored, and print that field.
service-no-lines = `--results` printed nothing. Let it print one line for each item that the program has stored.
service-old-lines = `--results` printed lines before the job had started. Empty its store with `--before`.
service-needs-input = The program reads { $topic }, and doesn't end. Feed it with `--input { $topic }=FILE`, where the file has one record's value.
service-never-ended = The program hadn't ended at { $time }. A service needs `--input` or `--send`, and a slow job a longer `--wait`.
service-too-slow = The program was still working at { $time }. Raise `--wait`.
service-no-request = The fault never happened, because the program didn't send the request that it waits for. If it sends that seldom, raise `--wait`.
service-no-failed-write = No write failed, because the program didn't write to its usual topics in that time. To pass without this scenario, add `--skip writes-fail`.
service-no-effect = This line had no effect: { $line }. Check its names and its time.
service-unavailable = A partition stayed without a leader, or without enough in-sync replicas. Let each fault end, or give the topics more replicas.
service-wrong-line = The scenario can't run on this cluster: { $message }.
# $count, $all
service-stopped-when-healthy = On a healthy cluster, the program stopped with { $count } of { $all } ids still to do. Look at its log.
service-control-failed = A healthy run afterwards failed too, so the faults may not be to blame. { $reason }
service-remembers = Without any fault, the program no longer works as in its first run. Each run has a new cluster: if the program stores offsets or state, empty them with `--before`.
service-before-failed = `--before` failed ({ $error })
# $one, $other
service-size-varies = Two healthy runs gave { $one } and { $other } different records. Let the job do the same work each time.
service-results-vary = The same ids gave other results on a healthy cluster, so a loss can't be seen. Use a sample that always gives a result.
service-missing-anyway = { $id } gave no result, and none in a healthy run afterwards. The program may drop it on purpose, or take it for done.
service-only-at-stop = The program made no progress after the fault, but nothing is missing in the end. Raise `--wait`.
service-still-waiting = Ids that the program had yet to handle at the end: { $count }. Run it again.
service-none-applies = No chosen scenario applies to this program. Choose another with `--only`.
service-does-not-apply = It doesn't apply to this program or cluster.
service-exited = The program failed once ({ $status }).
# $count, $status
service-exited-often = The program failed { $count } times, the first with { $status }.
service-fed-again = A healthy run afterwards got the same ids, so your database may have them now.
# $count, $topic
service-set-aside = Ids that went to { $topic }, and don't count as lost: { $count }.
# $count, $topic
service-read-again = Ids that went to { $topic } and have no result: { $count }. The program reads that topic itself, and is past them there. If it is for retries, they are lost. If it is for dead letters, add `--dead-letters { $topic }`.
# $count, $topic
service-unread-retries = Ids that went to { $topic } and have no result: { $count }. Its name suggests retries, but the program didn't read that topic. If another service does, add `--dead-letters { $topic }`.
# $count, $topic
service-partial-letters = Ids that went to { $topic } and have no result: { $count }. The records there may lack parts of your sample, or of what `--send` sent. If they are only a log, the ids are lost. If they are dead letters, add `--dead-letters { $topic }`.
# $count, $topic
service-undeclared-letters = Ids that went to { $topic } and have no result: { $count }. If that topic is only a log, they are lost. If it keeps dead letters, add `--dead-letters { $topic }`.
# $count, $topic, $records
service-unreadable-letters = Ids without a result: { $count }. They may be in { $topic }, whose records have no id that can be read ({ $records } of them). Keep the original key, or the id, in each dead letter.
# $count, $all
service-filtered = { $count } of { $all } ids gave no result even without a fault. Such ids aren't judged.
service-declare-filter = If the program drops them on purpose, add `--filters`.
service-in-retry-topic = Ids that still waited in a retry topic at the end: { $count }. Raise `--wait` to twice the time that all retries take.
# $count
service-committed-early = Ids that were committed while the dependency was down, and got their results later: { $count }. A crash in between would lose them, unless the program keeps them on disk. To try that, add a `crash program` line 5 s into the script of `--print dependency-down`. If that passes, add `--skip dependency-down` here.
# $partition, $offset, $count
service-blocks-partition = The program never got past the malformed record in { $partition }, at offset { $offset }. That blocks this partition. Ids that wait: { $count }.
# $partition, $offset, $count, $others
service-blocks-more = The program never got past the malformed record in { $partition }, at offset { $offset }. That blocks this partition, and also { $others }. Ids that wait: { $count }.
service-malformed-advice = Skip such records, or send them to a dead-letter topic. If the program stops on purpose, add `--stops-at-malformed`.
service-as-declared = You have declared that with `--stops-at-malformed`.
service-unaffected = The program still gave its usual results while the dependency was down. Check that `--break` stops something that the program needs for each record.
service-backlog-alone = Of { $count } ids that were fed at once, some are missing even without a fault. Check that `--results` prints all rows. If it does, the program drops records under load.
service-survived = The brokers could still see the program after it was killed, stopped or paused, so the fault didn't happen. If it runs in a container or under a daemon, add `--kill` with a command that kills it. End any copy that is left.
service-survived-kill = The brokers could still see the program after it was killed, stopped or paused, so the fault didn't happen. Check that `--kill` ends the service at once. That command can't pause it. End any copy that is left.
service-unconfirmed = The program had no connection when it was killed, so the brokers didn't see it end. Keep it down for 4 s while a broker is up, or kill it while it is connected.
service-pause-unconfirmed = The brokers couldn't see whether the pause reached the program. Keep it paused for 4 s while a broker is up.
service-leaks = The tool refused connections, because { $count } were open. Let the program close the clients that it no longer uses.
# $earlier, $last
service-connections-grow = The program's open connections grew from { $earlier } to { $last }. Let it close the clients that it no longer uses. If it needs so many, add `--connections { $last }`, or more.
service-out-of-ids = A run can follow { $count } ids, and this one needed more. Use a lower rate, smaller bursts or a shorter `run`.
service-taken-for-input = Ids reach { $topics } while the program is stopped, so records there don't count as its results.
service-only-others = Ids reached only { $topics }, and they do that without the program. Check that it reads its input and that no other copy runs, or add `--results`.
service-more-others = In a second run, ids also reached { $topics } while the program was stopped. Let `--send` write to the same topics each time, and stop other programs that use these ports.
service-results-without = `--results` printed ids that were fed while the program was stopped. Let it print only what the program has stored, and end any other copy of the program.
service-no-id-in-kafka = No id went through Kafka, so the brokers can't see who made the results. Let `--results` print what the program has stored, and check that the program writes its input to Kafka.
service-results-unread = `--results` printed ids that nothing had read from Kafka, so it can't show a loss there. Let it print only what the program stores after reading. To judge what reaches { $topics }, leave out `--results`.
service-no-later-result = No input after the fault gave a result as on a healthy cluster. Look at the program's log, or raise `--wait`.
# $topic
service-still-aside = New ids still went to { $topic } after the fault, and none gave its usual result. Check that the program reconnects, and that a circuit breaker closes again. If that takes longer, raise `--wait`.
service-no-later-commit = The program committed before the fault, but then none of its new input for { $length }. Look at its log. If it commits that seldom, raise `--wait`.
# $length, $count, $all, $ids
service-stalled-commits = For { $length }, the program fetched records again and committed no new input. { $count } of { $all } ids stay uncommitted ({ $ids }).
service-step-last-commit = A committed offset changes for the last time.
service-step-refetched = The program is still fetching records that it has had before.
service-step-run-ends = The run ends.
service-leave-out = leave it out
service-no-expect = `test` can't check `expect`, since it decides itself when things happen
service-no-expect-help = leave the line out, or run the script with `highwater cluster`
service-no-ask = `test` asks no questions, so it can't run `ask`
service-no-every = a scenario of `test` must end, so it can't have `every`
service-no-every-help = write each fault on its own line
service-second-sample = { $topic } has a sample already, and `test` feeds each topic from one
service-second-sample-help = keep one; a producer without `sample` writes plain records, which aren't judged
service-feed-setting = `test` can't feed ids with `{ $key }`
service-feed-rate = `test` can't feed this input at { $rate }
service-feed-rate-help = give all producers with a `sample` the same rate, of 1/s or more
service-feed-disturbed = `test` needs this producer to run all the time, since it feeds the program
service-feed-disturbed-help = for a gap in the input, set its `rate` to `off`
service-burst-alone = this file has no fault, so the scenarios decide when the input is fed
service-burst-alone-help = leave the line out, or add a fault such as `at 10s hold fetch for 1s`
service-evicted-early = Members were removed from their groups at once. Kafka waits for their sessions to end, usually 45 s.
# $count, $all, $names
service-it-lost = Your service lost records in { $count } of { $all } scenarios: { $names }.
# $count, $all, $names
service-it-stalled = Your service stalled in { $count } of { $all } scenarios: { $names }.
# $count, $all, $names
service-it-repeated = Your service repeated records in { $count } of { $all } scenarios: { $names }.
service-it-lost-in = Your service lost records in { $name }.
service-it-stalled-in = Your service stalled in { $name }.
service-it-repeated-in = Your service repeated records in { $name }.
service-nothing-found = Nothing was lost or stalled in this test. Scenarios: { $count }.
service-nothing-at-all = Nothing was lost, repeated or stalled in this test. Scenarios: { $count }.
service-tried = Tried: { $names }.
service-nothing-in = Nothing found: { $names }.
service-not-applicable = Not for this program or cluster: { $names }.
service-needs-break = Not tried: a failure of your database or another dependency. For that, add `--break` and `--mend`.
service-no-pause = Not tried, because `--kill` can't pause a service.
service-to-skip = To pass without it, leave it out with `--skip { $name }`.
service-drop-from-only = To pass without it, leave it out of `--only`.
service-needs-sample = Not tried, because `--send` can't write a malformed record. Use `--input` for that.
service-not-on-windows = Not tried, because Windows lacks the signal for it.
service-skipped = Left out with `--skip`: { $names }.
service-repeats = Repeats in { $names }. `--once` makes them findings.
service-longest = Longest outage tried: { $length }.
service-longest-and-longer = Longest outage tried: { $length }. Clients often give up only after minutes: try `--only long-outage`.
service-kept = Scripts and logs: { $folder }
service-again = Again: { $command }
service-picture = Picture: { $file }
service-the-results = the results
# $first, $last
service-ids-from-to = { $first } to { $last }
service-ids-and-others = { $first } and others
# $count, $all, $place, $ids
service-lost-ids = { $count } of { $all } ids never reached { $place } ({ $ids }).
# $count, $all
service-lost-records = { $count } of { $all } records are missing, and the program exited with 0.
# $count, $all, $ids
service-repeated-ids = { $count } of { $all } ids gave more results than on a healthy cluster ({ $ids }).
service-repeated-records = Records that were written again, with the same key and value: { $count }.
# $length, $count, $all, $ids
service-stalled-ids = The program made no progress for { $length }, while { $count } of { $all } ids waited ({ $ids }).
# $partitions, $length, $count, $all, $ids
service-stalled-partitions = The program made no progress in { $partitions } for { $length }, while { $count } of { $all } ids waited ({ $ids }).
# $length, $count
service-stalled-sends = The program took no input for { $length }. Calls of `--send` that failed in a row: { $count }.
# $id, $partition, $offset
service-step-fed = { $id } is written to { $partition }, at offset { $offset }.
service-step-sent = `--send` succeeds for { $id }.
service-step-fetched = The program fetches that record.
service-step-fetched-again = The program fetches that record again.
service-step-last-fetch = The program fetches for the last time.
service-step-written = A broker stores a write with this id.
service-step-refused = A broker refuses the write with { $error }.
service-step-aborted = The program writes it in a transaction that is aborted.
# $partition, $acks
service-step-acknowledged = Writes to { $partition } are acknowledged with acks={ $acks }.
service-step-elected = Broker { $broker } is elected without them.
service-step-committed = The program commits past it.
service-step-committed-unwritten = The program commits past it. No write with this id is ever acknowledged.
service-step-skipped = The program commits past it, and never fetches it.
service-step-awaited = The run ends, after { $length } without a new result. For later retries, raise `--wait`.
service-step-killed = The program is killed, and then started again.
service-step-stopped = The program gets SIGTERM, and is started again later.
# $partition, $offset
service-step-malformed = A malformed record is written to { $partition }, at offset { $offset }.
service-step-retried = The program writes it to { $topic }.
# $topic
service-step-last-retry = The program writes it to { $topic }, for its last retry.
service-step-missing-topic = The program asks for the topic { $topic }, which doesn't exist.
service-step-healed = The fault is over, and every partition can be read and written.
service-step-succeeded = The program exits with 0.
# $count, $usual
service-step-copies = The fault is over. The job ends with { $count } records, against { $usual } on a healthy cluster.
service-step-exits = The run ends. The program has exited { $count } times since the fault.
service-step-never-connected = The run ends. The program has reached none of the brokers that are up.
service-step-still-running = The run ends. The program is still running.
service-longer-backoff = If its backoff is longer than this, raise `--wait`.
service-cause-acks = The program wrote with `acks={ $acks }`, so it didn't wait for the replicas. Set `acks=all`.
service-cause-unclean = The program wrote with `acks=all`, and an unclean election removed the records.
service-cause-aborted = The write was in an aborted transaction, and the program committed past the record without writing it again. After an abort, seek to the committed offsets.
# $partition, $offset
service-cause-no-group = The program has no consumer group. It went on in { $partition } at offset { $offset }, beyond this record. Give it a `group.id`, and commit.
# $partition, $offset
service-cause-latest = { $partition } had no committed offset, and the program went on at offset { $offset }, beyond this record. Commit, and set `auto.offset.reset=earliest`.
service-cause-responds-first = `--send` succeeded, although no write with this id was acknowledged. Report success only after the acknowledgement, or use an outbox.
# $partition, $offset
service-cause-malformed = This record came in one fetch with a malformed one ({ $partition }, offset { $offset }), and the program committed past both. Handle each record's error by itself.
service-cause-dependency = The program committed past this record while its dependency was down. Retry or stop, or write the record to a dead-letter topic first.
# $topic
service-cause-last-retry = The program committed past this record's last retry in { $topic }, with no result and no dead letter. When the last retry fails, write the record to a dead-letter topic before the commit.
service-cause-before-faults = The program committed past this record well before any fault. Look at what it printed at that time.
service-cause-refused = The last write with this id was refused with { $error }, and the program still committed past the record. Check each write's result before the commit.
# $partition, $high, $low, $time
service-cause-backwards = A commit for { $partition } went backwards, from offset { $high } to { $low } at { $time }. A commit covers all earlier records, so make it only when they are all done.
service-cause-sigterm = The program committed past this record { $delay } after SIGTERM. At shutdown, finish the batch, or commit only what is done.
service-cause-commits-unsaved = The commit came before the output: this record was committed, and had no result when the program ended. Commit only what is stored.
service-cause-commits-unacknowledged = The commit came before the output was acknowledged. Wait for the acknowledgement, and then commit.
service-cause-offsets-apart = The program fetched this record again, and handled it again. Store results and offsets in one transaction, or skip ids that are done.
service-cause-no-idempotence = A write was sent again, and the broker stored it again. Set `enable.idempotence=true`, and leave retries to the client.
service-cause-one-address = The program never connected to a broker that is up. Give it all the addresses in `KAFKA_BOOTSTRAP_SERVERS`.
service-cause-left-group = The program left its group at least { $count } times, without a commit in between. A client does that when a batch outlasts `max.poll.interval.ms`. Take fewer records at a time.
service-page-story = The story of { $id }
service-page-lines = Shaded lines are a selection of the program's own output, at the time when each reached its log.
service-page-no-lines = The program printed nothing in this time. If it logs each record's id, those lines appear among the steps.
service-page-cluster = The cluster at { $time }
service-page-charts = The whole run
service-page-cross = The red cross on the high watermark is { $id }.
service-page-stacks = Where the program's threads were at the end
service-page-no-stacks = The program printed no stacks of its threads. Highwater gets those on Linux, from Java, Python and Go. It can miss them if the program runs in a container, or ends quickly at SIGTERM.
service-page-again = Run it again
service-page-ids = All ids of this finding
service-page-output = The end of the program's output

## The first two lines of a story: the harm, and the reason that each row of the table has

reason-never-stopped = No acknowledged record was lost, and writes never stopped.
# $harm, $clients, $count
reason-spared =
    { $count ->
        [one] { $harm }; { $clients } was spared
       *[other] { $harm }; { $clients } were spared
    }
reason-records-lost =
    { $count ->
        [one] { $count } record was lost
       *[other] { $count } records were lost
    }
# $loss, $shares
reason-by-acks = { $loss }: { $shares }
reason-none-with = none with acks={ $acks }
# $acks, $count
reason-all-with =
    { $count ->
        [one] sent with acks={ $acks }
       *[other] all with acks={ $acks }
    }
# $count, $acks
reason-some-with = { $count } with acks={ $acks }
reason-despite = { $loss }, despite acks=all
reason-and-diverged = { $loss }, and the replicas have diverged
# $names, $count
reason-topic =
    { $count ->
        [one] topic { $names }
       *[other] topics { $names }
    }
# $topic, $count
reason-topic-lost =
    { $count ->
        [one] topic { $topic } lost { $count } acknowledged record
       *[other] topic { $topic } lost { $count } acknowledged records
    }
reason-lost-none = { $topics } lost none.
# $topics, $length
reason-lost-none-but = { $topics } lost none, but took no writes for { $length } longer.
# $count, $reason
reason-share = For { $count } of them: { $reason }
reason-unknown = Highwater can't tell why.
reason-no-failure = Nothing has failed.
# $now, $end
reason-stopped = Stopped at { $now } of { $end }.
reason-until-then = Until then: { $verdict }
reason-rest-unknown = The rest of the script wasn't run, and can change this result.
reason-them =
    { $count ->
        [one] it
       *[other] them
    }
reason-the-commits = the last commits
reason-the-state = the transaction's state
reason-the-marker = the transaction's marker
reason-what-was-read = records that had been read
# $topic, $leader, $what
reason-unclean = Topic { $topic } allows unclean elections, so { $leader } became leader without { $what }.
# $leader, $what
reason-unclean-by-default = This release allows unclean elections by default, so { $leader } became leader without { $what }.
# $leader, $what
reason-unclean-by-hand = The administrator forced an unclean election, so { $leader } became leader without { $what }.
reason-longer-log = { $broker } had more, but comes later in the assignment.
# $brokers, $what
reason-unflushed = { $brokers } lost power before flushing { $what } to disk.
# $brokers, $what, $count
reason-disk-lost =
    { $count ->
        [one] { $brokers } lost { $what } with its disk.
       *[other] { $brokers } lost { $what } with their disks.
    }
reason-only-replica = There was no other replica.
reason-emptied = The only replica, on { $broker }, was emptied.
reason-then-elected = Then { $broker } became leader, and its log is the one that counts.
reason-isr-was = The ISR had shrunk to { $isr }.
# $broker, $acks
reason-deposed = { $broker } had been replaced as leader, but didn't know, and kept accepting writes ({ $acks }). The producer got no error.
# $acks, $count
reason-no-wait =
    { $count ->
        [one] { $acks } doesn't wait for followers
       *[other] { $acks } don't wait for followers
    }
reason-never-sent = With acks=0 the producer doesn't notice that records never arrive.
# $brokers, $what, $leader, $rule
reason-only-had = Only { $brokers } had { $what }, and { $leader } became leader: { $rule }.
# $broker, $what, $rule
reason-only-had-at-crash = Only { $broker } had { $what } when it crashed: { $rule }.
# $brokers, $what, $leader, $rule
reason-only-had-at-handover = Only { $brokers } had { $what } when the preferred leader, { $leader }, took over: { $rule }.
# $leader, $what, $rule
reason-led-without = { $leader } became leader without { $what }: { $rule }.
# $leader, $what, $brokers, $rule
reason-led-without-copies = { $leader } became leader without { $what }, although { $brokers } had copied some: { $rule }.
# $broker, $what, $acks, $leader
reason-passed-over = { $broker } had { $what } ({ $acks }), but Kafka elected { $leader }, which comes first in the assignment.
reason-some-of-them = some of them
# $minimum, $isr, $leader, $what
reason-small-isr = With min.insync.replicas={ $minimum }, an ISR of { $isr } was enough for acks=all, and { $leader } became leader without { $what }.
reason-overtaken = { $producers } retried a batch without idempotence, and a later batch overtook it.
reason-sent-again-unanswered = { $producers } got no response, and retried without idempotence.
reason-sent-again = { $producers } retried after an error without idempotence, although the records were written.
# $count, $error
reason-written-anyway =
    { $count ->
        [one] { $count } is in the log despite the error: the leader had written it before { $error }.
       *[other] { $count } are in the log despite the error: the leader had written those before { $error }.
    }
# $limit, $owner
reason-too-large = The records exceed { $limit }, which { $owner } enforces.
# $limit, $consumer
reason-retention = { $limit } deleted records before { $consumer } had read them.
reason-latest = auto.offset.reset=latest skipped the rest too.
# $consumer, $policy
reason-no-offset = { $consumer } found no committed offset, so auto.offset.reset={ $policy } decided.
# $consumer, $policy
reason-out-of-range = The offset of { $consumer } was not in the log, so auto.offset.reset={ $policy } decided.
# $member, $timer
reason-member-paused = { $member } was paused for longer than { $timer }, so it was removed before it could commit its work.
# $member, $timer
reason-member-silent = No heartbeat of { $member } came within { $timer }, so it was removed before it could commit its work.
# $member, $timer
reason-member-slow = { $member } didn't poll again within { $timer }, so it lost its partitions before it could commit.
reason-crashed-between = It crashed in between.
reason-no-rewind = The abort didn't move the consumer back, so its next commit went past those inputs.
reason-another-process = another process
# $rival, $producer
reason-taken-over = { $rival } claimed the same transactional.id, which fences { $producer }.
reason-transaction-timeout = The transaction outlasted { $timer }, so the coordinator aborted it.
reason-whole-poll = It covers a whole poll: max.poll.records ({ $count }).
reason-lost-marker = The partition lacks the transaction's marker, and no coordinator will send one.
# $capacity, $rate
reason-too-slow = The group handles only { $capacity } of { $rate } records a second.
reason-lingers = The producer holds each batch back for up to linger.ms ({ $length }).
# $count, $partitions
reason-idle-members =
    { $count ->
        [one] { $count } member is idle, because a partition goes to one member, and the topic has only { $partitions }.
       *[other] { $count } members are idle, because a partition goes to one member, and the topic has only { $partitions }.
    }
reason-diverged = { $replicas } kept different records, and truncation didn't notice.
# $broker, $limit, $issue
reason-lag-in-records = { $broker } left the ISR because it was more than { $limit } behind, which one burst can exceed ({ $issue }).
# $broker, $issue
reason-only-the-end = { $broker } left the ISR: in this release, only reaching the very end of the log counts as caught up ({ $issue }).
# $broker, $issue
reason-truncated-first = { $broker } truncated its log to its own stale high watermark, and was elected before copying the rest again ({ $issue }).
# $replicas, $issue
reason-only-offsets = Followers compare only offsets in this release, so { $replicas } kept different records ({ $issue }).
# $replicas, $issue
reason-offset-without-epoch = A follower learned an offset without its leader epoch, so { $replicas } kept different records ({ $issue }).
# $broker, $issue
reason-early-join = { $broker } joined the ISR at the new leader's stale high watermark, and was elected without the records ({ $issue }).
# $replicas, $issue
reason-late-epoch-entry = A leader notes its epoch only with its first record, so { $replicas } kept different records ({ $issue }).
# $replicas, $issue
reason-unfenced-fetch = A follower can check its log against a former leader, so { $replicas } kept different records ({ $issue }).
# $broker, $issue
reason-proposed-not-counted = The leader didn't wait for { $broker }, which it had proposed for the ISR, and which was then elected ({ $issue }).
# $broker, $issue
reason-fenced-join = { $broker } joined the ISR while it was fenced, and failed. acks=all then had to wait for it ({ $issue }).
# $broker, $issue
reason-stale-proposal = A late request added { $broker } to the ISR after it had restarted, and it was elected without the records ({ $issue }).
# $replicas, $issue
reason-newer-batches = A follower appended a delayed response with batches of a newer leader epoch, so { $replicas } kept different records ({ $issue }).
reason-shared-epoch = A late request of an earlier transaction counted for another one, because both had the same producer epoch ({ $issue }).
# $broker, $issue
reason-no-elr = Only { $broker }, the last ISR member, could be elected, although it had lost records that others still had ({ $issue }).
# $partition, $issue
reason-skipped-marker = A Kafka bug ({ $issue }): the transaction's marker was skipped while { $partition } had no leader.
reason-forgotten-proposal = A Kafka bug: late metadata made the leader forget that { $broker } was joining the ISR. It was elected without the records.
reason-old-minimum = A Kafka bug: { $broker } still acknowledged under the old min.insync.replicas, while the new one kept a lagging replica eligible.
reason-removed-in-elr = A Kafka bug: { $broker } stayed eligible after a reassignment had deleted its log, and was elected.
reason-asked-for = { $broker } became leader again because the administrator asked for the preferred leader.
# $broker, $timer
reason-periodic-check = { $broker } became leader again only at the controller's periodic check: { $timer }.
reason-moved = The reassignment finished only after { $brokers } had copied the log and joined the ISR.
reason-of-offsets = The group's offsets are in { $partition }.
reason-of-transactions = The transaction's state is in { $partition }.
reason-stays-leader = A client's trouble starts no election.
# $stopped, $missing
reason-hurried = { $stopped } had been stopped while { $missing } was out of the ISR.
# $problem, $count
reason-but-copies =
    { $count ->
        [one] { $problem }. No acknowledged record was lost, but { $count } was written twice.
       *[other] { $problem }. No acknowledged record was lost, but { $count } were written twice.
    }
reason-timeout-refused = Its transaction.timeout.ms exceeds the brokers' transaction.max.timeout.ms.
reason-the-leader = the leader
# $producers, $timer
reason-sent-again-after = The leader reported a timeout after { $timer }, but kept the records, and { $producers } retried without idempotence.
reason-no-epoch = The committed offset has no leader epoch, so the group didn't notice.
# $problem, $count
reason-but-outputs =
    { $count ->
        [one] { $problem }. No acknowledged record was lost, but { $count } output was written twice.
       *[other] { $problem }. No acknowledged record was lost, but { $count } outputs were written twice.
    }
reason-no-change = No leader and no ISR changed.
reason-and-exactly-once = { $problem }. No acknowledged record was lost, and each output was written exactly once.
reason-and-no-repeats = { $problem }. No acknowledged record was lost, and none was processed twice.
reason-and-committed = { $problem }. No acknowledged record was lost, and every committed transaction is intact.
reason-longest-log = Here the replica with the longest log is elected, which no Kafka does.
reason-same-offsets = New records took offsets that the reader had already passed.
reason-crashed-before-commit = It crashed before its next commit.
reason-not-committed = So the group couldn't commit its work, and did it again.
# $partition, $count
reason-few-replicas =
    { $count ->
        [one] { $partition } has only { $count } replica.
       *[other] { $partition } has only { $count } replicas.
    }
reason-no-handover = With controlled.shutdown.enable=false, a stop is like a crash.
reason-one-by-default = One replica is Kafka's default.
reason-static-member = A static member doesn't leave its group when it stops.

## The steps of a story: clauses without their time and full stop

step-clients = { $count } clients
step-group = group { $name }
step-crashed = { $nodes } crashed
step-lost-power = { $nodes } lost power
step-shut-down = { $nodes } shut down
step-restarted = { $nodes } restarted
step-killed = { $nodes } was killed and restarted
step-wiped = { $nodes } got an empty disk
step-lost-tail = { $nodes } lost the end of a log
step-log-dir-failed = a log directory of { $nodes } failed
step-disk-filled = other files filled a disk of { $nodes }
# $nodes, $count
step-paused =
    { $count ->
        [one] { $nodes } was paused
       *[other] { $nodes } were paused
    }
# $links, $count
step-cut =
    { $count ->
        [one] the link { $links } was cut
       *[other] the links { $links } were cut
    }
# $links, $latency, $count
step-slowed =
    { $count ->
        [one] the link { $links } had a latency of { $latency }
       *[other] the links { $links } had a latency of { $latency }
    }
# $nodes, $latency, $count
step-slow-disk =
    { $count ->
        [one] the disk of { $nodes } took { $latency } for each write
       *[other] the disks of { $nodes } took { $latency } for each write
    }
# $nodes, $factor, $count
step-slow-broker =
    { $count ->
        [one] { $nodes } was { $factor } times as slow as usual
       *[other] { $nodes } were { $factor } times as slow as usual
    }
step-roll = { $count } brokers restarted in turn
# $first, $next
step-and = { $first }, and { $next }
# $count, $racks
step-roll-by-rack = { $count } brokers restarted, in { $racks } racks
# $nodes, $latency
step-slow-consumer = { $nodes } took { $latency } for each record
# $fault, $time
step-at = { $fault } at { $time }
# $fault, $time
step-since = { $fault } from { $time } on
# $fault, $time, $end
step-from-to = { $fault } from { $time } to { $end }

## What a client saw, by the name of the harm

# $amount
saw-lost =
    { $amount ->
        [one] { $amount } record lost
       *[other] { $amount } records lost
    }
# $amount
saw-skipped =
    { $amount ->
        [one] { $amount } record skipped
       *[other] { $amount } records skipped
    }
# $amount
saw-unwritten =
    { $amount ->
        [one] { $amount } input missing from the output
       *[other] { $amount } inputs missing from the output
    }
# $amount
saw-exposed =
    { $amount ->
        [one] { $amount } record wrongly visible
       *[other] { $amount } records wrongly visible
    }
# $amount
saw-at-risk =
    { $amount ->
        [one] { $amount } record at risk
       *[other] { $amount } records at risk
    }
# $amount
saw-hanging =
    { $amount ->
        [one] { $amount } record in a hanging transaction
       *[other] { $amount } records in a hanging transaction
    }
# $amount
saw-never-read = never began to read
# $amount
saw-diverged = the replicas have diverged
# $amount
saw-duplicated =
    { $amount ->
        [one] { $amount } duplicate record written
       *[other] { $amount } duplicate records written
    }
# $amount
saw-written-again =
    { $amount ->
        [one] { $amount } input in the output more than once
       *[other] { $amount } inputs in the output more than once
    }
# $amount
saw-reordered =
    { $amount ->
        [one] { $amount } record out of order
       *[other] { $amount } records out of order
    }
# $amount
saw-missed =
    { $amount ->
        [one] { $amount } record missed
       *[other] { $amount } records missed
    }
# $amount
saw-member-failed = a member stopped with an error
# $amount
saw-looping = stuck in a loop
# $amount
saw-producer-failed = stopped with a fatal error
# $amount
saw-repeated =
    { $amount ->
        [one] { $amount } record processed again
       *[other] { $amount } records processed again
    }
# $amount
saw-processed-out-of-order =
    { $amount ->
        [one] { $amount } record processed out of order
       *[other] { $amount } records processed out of order
    }
# $amount
saw-failed =
    { $amount ->
        [one] { $amount } write failed
       *[other] { $amount } writes failed
    }
# $amount
saw-writes = no writes for { $amount }
# $amount
saw-reads = no reads for { $amount }
# $amount
saw-idle = stalled for { $amount }
# $amount
saw-read-aborted =
    { $amount ->
        [one] { $amount } aborted record was read
       *[other] { $amount } aborted records were read
    }
# $amount
saw-aborted =
    { $amount ->
        [one] { $amount } record aborted
       *[other] { $amount } records aborted
    }
# $amount
saw-offset-went-back = a committed offset went back
# $amount
saw-offset-beyond-end = a committed offset is beyond the log end
# $amount
saw-slow = slow writes for { $amount }
# $amount
saw-commits-stuck = couldn't commit for { $amount }
# $amount
saw-behind =
    { $amount ->
        [one] { $amount } record read late
       *[other] { $amount } records read late
    }
# $amount
saw-lagging =
    { $amount ->
        [one] { $amount } record read late
       *[other] { $amount } records read late
    }
saw-write-limit = write outage of { $amount }, over your limit
saw-read-limit = read outage of { $amount }, over your limit
saw-idle-limit = read outage of { $amount }, over your limit
saw-p99-limit = p99 latency of { $amount }, over your limit
saw-latency-limit = max latency of { $amount }, over your limit
saw-lag-limit = max lag of { $amount }, over your limit
# $amount
saw-read-and-gone =
    { $amount ->
        [one] { $amount } record that was read no longer exists
       *[other] { $amount } records that were read no longer exist
    }
# $amount
saw-processed-and-gone =
    { $amount ->
        [one] { $amount } processed record no longer exists
       *[other] { $amount } processed records no longer exist
    }

## The rows of an answer: what blocked, and what ended that

row-leader = leader
row-leader-of = leader of { $partition }
row-group-coordinator = group coordinator
row-transaction-coordinator = transaction coordinator
row-isr = the ISR
row-isr-of = the ISR of { $partition }
row-down = down
row-without-power = without power
row-paused = paused
row-starting = starting up
row-acks-all = acks=all waits for every replica in the ISR
row-commit-rule = a record is committed only when every replica in the ISR has it
# $role, $broker, $state
row-leader-out = The { $role }, { $broker }, was { $state }.
# $role, $broker, $state
row-leader-out-for-session = The { $role }, { $broker }, was { $state }, and no other was elected before its session expired.
# $client, $role, $broker
row-leader-cut-off = { $client } couldn't reach the { $role }, { $broker }.
# $brokers, $state, $isr, $count
row-followers-out =
    { $count ->
        [one] { $brokers } was { $state } but still in { $isr }, so nothing could be committed.
       *[other] { $brokers } were { $state } but still in { $isr }, so nothing could be committed.
    }
# $brokers, $state, $isr, $rule, $count
row-followers-out-by-rule =
    { $count ->
        [one] { $brokers } was { $state } but still in { $isr }, and { $rule }.
       *[other] { $brokers } were { $state } but still in { $isr }, and { $rule }.
    }
# $leader, $brokers, $isr, $count
row-followers-cut =
    { $count ->
        [one] { $leader } couldn't reach { $brokers }, which was in { $isr }, so nothing could be committed.
       *[other] { $leader } couldn't reach { $brokers }, which were in { $isr }, so nothing could be committed.
    }
# $leader, $brokers, $isr, $count
row-fetches-cut =
    { $count ->
        [one] { $brokers } couldn't fetch from { $leader } but was still in { $isr }, so nothing could be committed.
       *[other] { $brokers } couldn't fetch from { $leader } but were still in { $isr }, so nothing could be committed.
    }
# $brokers, $latency, $isr, $rule, $count
row-slow-disks =
    { $count ->
        [one] { $brokers } had a slow disk ({ $latency } a write) but was in { $isr }, and { $rule }.
       *[other] { $brokers } had slow disks ({ $latency } a write) but were in { $isr }, and { $rule }.
    }
# $brokers, $isr, $rule, $count
row-followers =
    { $count ->
        [one] { $brokers } was in { $isr }, and { $rule }.
       *[other] { $brokers } were in { $isr }, and { $rule }.
    }
# $partition, $broker, $state
row-only-replica = The only replica of { $partition } was on { $broker }, which was { $state }.
# $client, $broker, $role
row-old-leader = { $client } kept waiting for { $broker }, which had been replaced as { $role }.
# $client, $broker, $role
row-sent-to-old-leader = { $client } kept sending to { $broker }, which had been replaced as { $role }.
# $client, $broker, $role
row-only-old-leader = { $client } could reach only { $broker }, which had been replaced as { $role }.
# $member, $state
row-member-out = { $member } was { $state } but kept its partitions, so nobody read them.
# $member, $capacity, $each, $rate
row-pace =
    { $capacity ->
        [one] { $member } could handle { $capacity } record a second ({ $each } each), while { $rate } arrived.
       *[other] { $member } could handle { $capacity } records a second ({ $each } each), while { $rate } arrived.
    }
row-retry = Nothing was in the way, and { $client } waited for its next attempt.
row-until = Until { $end }
# $key, $length
row-its-session = its session expired ({ $key }, { $length })
# $node, $key, $length
row-session = the session of { $node } expired ({ $key }, { $length })
# $node, $key, $length
row-new-session = the session of { $node } expired, which the controller began anew when it took over ({ $key }, { $length })
# $key, $length
row-old-session = the old member's session expired ({ $key }, { $length })
# $key, $length
row-transaction-timed-out = the coordinator aborted the transaction ({ $key }, { $length })
# $key, $length
row-request-timed-out = the request timed out ({ $key }, { $length })
# $key, $length
row-ran-out = { $key } ({ $length }) ran out
# $nodes, $count
row-started =
    { $count ->
        [one] { $nodes } was started
       *[other] { $nodes } were started
    }
# $nodes, $count
row-running =
    { $count ->
        [one] { $nodes } was up again
       *[other] { $nodes } were up again
    }
# $nodes, $count
row-recovered =
    { $count ->
        [one] { $nodes } was fast again
       *[other] { $nodes } were fast again
    }
row-resumed = { $nodes } resumed
row-healed = the link was repaired
row-freed = room was made on the disk
row-request = the administrator ran `{ $action }`
row-action = the script ran `{ $action }`
row-elected = { $broker } was elected
# $broker, $isr
row-elected-with = { $broker } was elected, and the ISR became { $isr }
row-leaderless = the partition was left without a leader
row-isr-became = the ISR became { $isr }
row-run-ended = the run ended
row-times = On { $count } occasions.
# $count, $length
row-in-all = { $count } times, for { $length } in all.
row-shorter = Shorter waits: { $length }.
row-other-records =
    { $count ->
        [one] In smaller parts: { $count } record.
       *[other] In smaller parts: { $count } records.
    }
row-left-out =
    { $count ->
        [one] { $count } more event left out.
       *[other] { $count } more events left out.
    }
row-more-parts =
    { $count ->
        [one] This harm has { $count } more part.
       *[other] This harm has { $count } more parts.
    }
row-events = Elections, changes of the ISR and other events
row-changes = ISR history
row-clients = What the clients saw
# $name, $harms
row-client = { $name }: { $harms }.
row-each-of = each of { $count } clients
row-at-least = at least { $length }
# $harm, $count
row-in-partitions =
    { $count ->
        [one] { $harm } (in { $count } partition)
       *[other] { $harm } (in the worst of { $count } partitions)
    }
row-why = Why: { $harm }
row-twice = Twice, for { $length } in all.
row-more-clients = The full answer lists { $count } more.
# $node, $key, $length
row-new-in-zookeeper = the session of { $node } expired, which ZooKeeper began anew when it was back ({ $key }, { $length })
row-committed = the transaction was committed
row-aborted = the transaction was aborted
row-outside-outages = { $harm } outside of outages

## The short advice: what to do, what that achieves, and its price

remedy-normal =
    { $count ->
        [one] This is a normal failover: change nothing.
       *[other] These are normal failovers: change nothing.
    }
remedy-normal-but-open =
    { $count ->
        [one] This is a normal failover.
       *[other] These are normal failovers.
    }
remedy-fencing = Fencing did its job, if the new producer is meant to replace the old one.
remedy-abort-by-hand = Abort the hanging transaction by hand, with kafka-transactions.sh.
remedy-no-release = No release fixes this yet.
remedy-nothing-safe = Nothing that was tried helps without weakening durability.
# $release, $issue
remedy-upgrade = upgrade to Kafka { $release } or later ({ $issue })
remedy-downgrade = use Kafka { $release }, which doesn't have this bug
remedy-set = set { $settings }
remedy-allow = allow { $retries }
remedy-unlimited-retries = unlimited retries
remedy-unlimited-retries-by = unlimited retries ({ $setting })
# $first, $second
remedy-and = { $first }, and { $second }
remedy-throughout = { $advice }, from start to end
# $topic, $factor
remedy-replicas = give { $topic } { $factor } replicas (replication.factor={ $factor })
remedy-eligible-replicas = turn on eligible leader replicas (eligible.leader.replicas.version=1)
remedy-rewind = seek back to the committed offsets after each abort (rewind=true)
remedy-commit-after = commit after processing: { $setting }
remedy-raise-throttle = raise the throttle to { $rate }
# $nodes, $count
remedy-cure-pauses =
    { $count ->
        [one] find out why { $nodes } pauses, and cure that
       *[other] find out why { $nodes } pause, and cure that
    }
# $nodes, $count
remedy-cure-crashes =
    { $count ->
        [one] find out why { $nodes } keeps crashing, and cure that
       *[other] find out why { $nodes } keep crashing, and cure that
    }
# $nodes, $count
remedy-repair-disk =
    { $count ->
        [one] repair the disk of { $nodes }
       *[other] repair the disks of { $nodes }
    }
# $nodes, $count
remedy-repair-broker =
    { $count ->
        [one] find out why { $nodes } is slow, and cure that
       *[other] find out why { $nodes } are slow, and cure that
    }
remedy-repair-link = repair the link
remedy-faster-link = make that link faster
remedy-separate-power = put the replicas into racks with separate power
# $node, $time
remedy-bring-back = bring { $node } back sooner, such as at { $time }
remedy-restart-producer = restart { $node } at once, with the same transactional.id
# $node, $other
remedy-postpone = stop { $node } only when { $other } is back in the ISR
remedy-raise-in-sync = raise min.insync.replicas only while all replicas are in sync
remedy-keep-the-minimum = never reassign to fewer replicas than min.insync.replicas
remedy-repair-controller-link = repair the link between the leader and the controller
# $gain, $price
remedy-but = { $gain }, but { $price }
remedy-none-lost = nothing is lost then
remedy-none-fails = no write fails then
remedy-logs-agree = the logs agree then
remedy-writes-go-on = writes aren't held up then
remedy-writes-stay-fast = writes stay fast then
remedy-reads-go-on = reads don't stop then
remedy-none-skipped = nothing is skipped then
remedy-none-twice = nothing comes twice then
remedy-finishes = the operation finishes then
remedy-prevents = that prevents it
# $what, $before, $after
remedy-reduces = that reduces { $what } from { $before } to { $after }
remedy-the-loss = the loss
remedy-the-failures = the failed writes
remedy-the-wait = the time without writes
remedy-the-slowdown = the time of slow writes
remedy-the-backlog = the number of records that wait long
remedy-the-write-outage = the longest write outage
remedy-the-read-outage = the longest read outage
remedy-the-p99-latency = the p99 latency
remedy-the-max-latency = the highest latency
remedy-the-max-lag = the highest lag
remedy-within-limit = { $what } is within your limit then
remedy-limit-holds = your limit holds then
remedy-still-over = { $gain }, still over your limit
remedy-the-records = the harm
# $gain, $name
remedy-for-one = { $gain } for { $name }
remedy-this-seed = { $gain }, at least with this seed
remedy-writes-stop = writes stop for { $length }
remedy-writes-slow = writes are slow for { $length }
# $after, $before
remedy-writes-stop-longer = writes stop for { $after } instead of { $before }
# $name, $after, $before
remedy-writes-of-stop = writes of producer { $name } stop for { $after } instead of { $before }
# $after, $before
remedy-reads-stop = reads stop for { $after } instead of { $before }
# $after, $before
remedy-writes-fail =
    { $after ->
        [one] { $after } write fails instead of { $before }
       *[other] { $after } writes fail instead of { $before }
    }
# $after, $before
remedy-leaderless = there is no leader for { $after } instead of { $before }
# $after, $before
remedy-slower = a write takes { $after } instead of { $before }
# $what, $after, $before
remedy-grows = another figure grows ({ $what }: { $before } → { $after })
# $subject, $harm, $amount
remedy-heading = { $subject }: { $harm } ({ $amount }).
# $name, $length
remedy-writes-of-wait = writes of producer { $name } stop for { $length }
remedy-reads-wait = reads stop for { $length }
remedy-takes-longer = the operation takes longer than this run
# $nodes, $count
remedy-make-room =
    { $count ->
        [one] make room on the disk of { $nodes }, and keep other files off it
       *[other] make room on the disks of { $nodes }, and keep other files off them
    }
remedy-unthrottle = remove the throttle of { $topic }: no move needs it
remedy-failover-itself = The failover itself is normal.
remedy-only-others = Nothing that was tried helps against the worst harm.
remedy-in-order = the records keep their order then
remedy-commits-go-on = commits get through then
remedy-has-leader = there is always a working leader then
remedy-keeps-up = reads keep up then
remedy-none-aborted-read = no aborted record is read then
remedy-ends-as-decided = each transaction ends as its producer decided then
remedy-goes-through = the producer's transactions go through then
remedy-none-missing = no input is missing from the output then
remedy-the-wait-of-reads = the time without reads
remedy-the-wait-of-commits = the time without commits
remedy-the-wait-for-a-leader = the time without a leader
remedy-the-skips = the skipped records
remedy-the-repeats = the repeats
# $what, $after, $before
remedy-more-records =
    { $after ->
        [one] { $after } record is { $what } instead of { $before }
       *[other] { $after } records are { $what } instead of { $before }
    }
remedy-normal-follower = Kafka dropped the follower as it is meant to: change nothing.
remedy-normal-group = This is a normal rebalance: change nothing.
remedy-normal-deploy = This is a healthy deploy, without a rebalance: change nothing.
remedy-wait-itself = The wait itself is normal.
remedy-after-move = stop the old brokers only after the reassignment has finished
remedy-restore-zookeeper = restore the connection to ZooKeeper
remedy-for-divergence = Against the divergence, { $advice }.
remedy-cure-link = find out why the link fails, and repair it

## The last state of a run, and what to do about it

last-at-the-end = At the end, { $states }.
# $links, $count
last-cut =
    { $count ->
        [one] the link { $links } is still cut
       *[other] the links { $links } are still cut
    }
# $links, $count
last-slow-link =
    { $count ->
        [one] the link { $links } is still slow
       *[other] the links { $links } are still slow
    }
# $nodes, $count
last-slow =
    { $count ->
        [one] { $nodes } is still slow
       *[other] { $nodes } are still slow
    }
# $nodes, $count
last-bad-disk =
    { $count ->
        [one] a disk of { $nodes } is still out of use
       *[other] disks of { $nodes } are still out of use
    }
# $partitions, $count
last-no-leader =
    { $count ->
        [one] { $partitions } has no working leader
       *[other] { $partitions } have no working leader
    }
# $partitions, $count
last-one-copy =
    { $count ->
        [one] { $count } record of { $partitions } has only one copy
       *[other] { $count } records of { $partitions } have only one copy
    }
# $partitions, $count
last-one-replica =
    { $count ->
        [one] { $partitions } has one replica left
       *[other] { $partitions } have one replica left
    }
# $partitions, $synced, $replicas, $count
last-in-sync =
    { $count ->
        [one] { $partitions } has { $synced } of { $replicas } replicas in sync
       *[other] { $partitions } have { $synced } of { $replicas } replicas in sync
    }
# $brokers, $partitions, $count
last-out-of-isr =
    { $count ->
        [one] { $brokers } is out of the ISR of { $partitions }
       *[other] { $brokers } are out of the ISR of { $partitions }
    }
# $state, $minimum
last-below = { $state }, below min.insync.replicas ({ $minimum })
# $group, $count
last-deleted =
    { $count ->
        [one] Retention has deleted { $count } record that group { $group } has not read, and now has to skip.
       *[other] Retention has deleted { $count } records that group { $group } has not read, and now has to skip.
    }
# $group, $count
last-too-late =
    { $count ->
        [one] Group { $group } never gets the { $count } record from before its start (auto.offset.reset=latest).
       *[other] Group { $group } never gets the { $count } records from before its start (auto.offset.reset=latest).
    }
last-bring-back = bring { $nodes } back
last-repair = repair { $nodes }
# $partitions, $replicas
last-add-replicas = reassign { $partitions } to { $replicas } replicas again
last-let-catch-up = let { $brokers } catch up before anything else is stopped
last-keep-longer = keep records for longer than group { $group } can be away, such as with retention.ms=604800000
last-start-earliest = set auto.offset.reset=earliest if group { $group } needs those records
last-isr = the ISR is { $isr }

## Where a run was lucky

luck-lucky = This run was lucky.
luck-lucky-with = This run was lucky: { $layout }.
luck-not-worse = It could have been worse: { $layout }.
# $partition, $broker
luck-only-replica = { $partition } has only one replica, on { $broker }
luck-weak-acks = acks=1 doesn't wait for followers
# $other, $broker, $harm
luck-other-broker = In a trial that hit { $other } instead of { $broker }, { $harm }.
luck-faults =
    { $count ->
        [one] the same fault
       *[other] the same faults
    }
# $faults, $length, $harm
luck-earlier = In a trial with { $faults } { $length } earlier, { $harm }.
# $faults, $length, $harm
luck-later = In a trial with { $faults } { $length } later, { $harm }.
luck-offer = To see that run, write { $lines }.
# $line, $number
luck-line = `{ $line }` in line { $number }
luck-button = Show that run

## What absorbed a fault in a run without harm

absorbed-no-replica = { $nodes } had no replica of your topics at that time.
absorbed-in-sync =
    { $count ->
        [one] { $count } replica stayed in sync
       *[other] { $count } replicas stayed in sync
    }
# $nodes, $rest, $count
absorbed-follower =
    { $count ->
        [one] { $nodes } was only a follower, and { $rest }.
       *[other] { $nodes } were only followers, and { $rest }.
    }
# $nodes, $rest, $count
absorbed-handover =
    { $count ->
        [one] { $nodes } handed its partitions over before it stopped, and { $rest }.
       *[other] { $nodes } handed their partitions over before they stopped, and { $rest }.
    }
# $nodes, $length
absorbed-late-handover = The handover of { $nodes } took { $length }, and the partitions were served meanwhile.
# $roll, $rest
absorbed-roll = { $roll }: each handed its partitions over, and { $rest }.
# $fault, $rest
absorbed-replaced = { $fault }, but another replica took over, and { $rest }.
# $fault, $brokers, $rest
absorbed-dropped = { $fault }: { $brokers } left the ISR, and { $rest }.
absorbed-copied = { $fault }, and copied its partitions from the leaders again.
absorbed-no-controller = { $fault }, but writes went on without a controller: only changes need one.
absorbed-majority = { $fault }, but the other controllers had a majority.
absorbed-no-change = { $fault }, but no leader and no ISR changed.
absorbed-nobody-waited = { $fault }, but that held nobody up.
absorbed-too-short = { $fault }, but that was over before any session expired.
absorbed-no-transaction = { $fault }, but left no transaction open.
absorbed-planned = { $fault }, and a planned stop counts as no outage.

## Terms that the page explains: how texts spell each, its sentence, and the anchor of its section in the article.

term-read-more = Read more in the article
term-unclean = unclean election
term-unclean-meaning = An unclean election makes a replica the leader although it isn't in sync, so committed records can be lost.
term-unclean-anchor = an-unclean-election
term-isr = ISR
    .short = in sync
term-isr-meaning = The ISR, or in-sync replicas, is the leader and every follower that keeps up with it.
term-isr-anchor = the-isr
term-high-watermark = high watermark
term-high-watermark-meaning = The high watermark is where the committed records end: every in-sync replica has them, and consumers may read them.
term-high-watermark-anchor = the-high-watermark
term-committed-offset = committed offset
term-committed-offset-meaning = A group's committed offset is where it goes on after a restart or a rebalance. The partition's is the high watermark, up to which anybody may read.
term-committed-offset-anchor = a-groups-committed-offset
term-leader-meaning = The leader is the one replica of a partition that takes writes.
term-leader-anchor = the-leader
term-follower-meaning = A follower copies the leader's log, by asking the leader for the records after its own last.
term-follower-anchor = fetching
term-controller = controller
term-controller-meaning = The controller watches the brokers, and elects a new leader when one fails.
term-controller-anchor = an-election
term-session = session
term-session-meaning = A session lasts while heartbeats arrive, and a silent broker or consumer counts as failed only once it has expired.
term-session-anchor = heartbeats
term-truncation = truncated
term-truncation-meaning = A follower truncates the end of its log where that differs from the leader's.
term-truncation-anchor = truncation
term-partition = partition
term-partition-meaning = A partition is one ordered log of a topic, with its own leader.
term-partition-anchor = partitions
term-replica = replica
term-replica-meaning = A replica is one broker's copy of a partition.
term-replica-anchor = replicas
term-log-anchor = a-log
term-acks-anchor = acks
term-minimum-anchor = the-minimum
term-broker-meaning = A broker is one server of the cluster. It stores replicas of partitions.
term-topic-meaning = A topic is a named stream of records, divided into partitions.
term-producer-meaning = A producer is a client that writes records to a partition's leader.
term-consumer-meaning = A consumer is a client that reads committed records, in their order.
term-group-meaning = A consumer group shares partitions among its members. Each partition has one member at a time.
term-rack-meaning = A rack is a set of machines that can fail together, such as a zone.
term-program-meaning = Your own program, as the brokers see it.
term-record-meaning = A record's offset is its place in the log. A stack stands for several records.
term-uncommitted-meaning = These records are above the high watermark. Consumers can't read them yet, and an election can remove them.
term-message-meaning = A request is on its way. It shows the records that it carries, or the offset that it asks for.
term-down-meaning = Its process isn't running. What it wrote to its disk is out of reach until it starts again.
term-paused-meaning = Its process is paused, as in a long garbage collection. It keeps its memory, but answers nobody.
term-restart-meaning = A broker that stops first hands over its partitions. One that starts first reads its logs and registers.
term-slow-meaning = This takes longer than usual, and so does everything that waits for it.
term-disk-meaning = How full the broker's disk is. Once it is full, the replicas on it fail.
term-cut-meaning = A network link is cut. Both ends run, but nothing gets through until the link heals.
term-wait-meaning = What this node is waiting for. It makes no progress until that happens.
term-coordinator-meaning = A coordinator is the broker that stores a group's committed offsets, or the state of a transaction. Nothing can be committed without it.
term-out-of-sync-meaning = A replica outside the ISR may lack committed records. It joins the ISR once it has caught up.
term-behind-meaning = This follower lacks records that the leader has. If it lags for longer than replica.lag.time.max.ms, it leaves the ISR.
term-awaited-meaning = This replica is still in the ISR, so the high watermark can't advance without it.
term-old-leader-meaning = The controller has elected another leader, and this broker doesn't know yet. What it still accepts will be truncated.
term-no-leader-meaning = Without a working leader, nobody can write to the partition. The controller elects a new one once it notices, if a replica qualifies.
term-election-meaning = The controller elects leaders, usually from the ISR, and keeps track of each change of the ISR.
term-eligible-meaning = This replica has left the ISR, but has every committed record, so it can still be elected (ELR).
term-quorum-meaning = One controller is active, and only while it reaches a majority. Without it, no leader or ISR can change.
term-move-meaning = To move a partition, Kafka first copies it to the new replicas, and then removes the old ones.
term-led-meaning = How many partitions have their leader here. Each of them needs an election if its leader fails.
term-minimum-meaning = With fewer replicas in the ISR than min.insync.replicas, the leader refuses writes with acks=all.
term-acks-meaning = When the leader acknowledges a record: with acks=all, once the whole ISR has it; with acks=1, at once; with acks=0, never.
term-waiting-meaning = The time from sending a record to its response. Until then, the producer doesn't know whether it was stored.
term-failed-meaning = A write got an error or timed out. Its record can be in the log all the same.
term-keys-meaning = Records with the same key go to the same partition, and only there is their order kept.
term-one-copy-meaning = Only this broker has these records. They are lost if another one becomes leader first.
term-lost-meaning = The producer took these records for stored, but the leader doesn't have them, so they are lost.
term-unflushed-meaning = These records are gone from this broker's log. Kafka doesn't wait for the disk, and relies on the other replicas.
term-diverged-meaning = Two logs have different records at the same offsets. Only those of the leader count.
term-epoch-meaning = Each new leader starts a leader epoch, and its records carry that number. By it, a follower finds where to truncate.
term-retry-meaning = A retry can store a record twice, or after a later one. An idempotent producer numbers its records to prevent both.
term-retention-meaning = Retention deletes the oldest records, whether or not anybody has read them.
term-transaction-meaning = A transaction ends with a marker in each of its logs. With read_committed, consumers wait for that, and leave out aborted records.
term-last-stable-meaning = Every transaction below the last stable offset has ended. With read_committed, consumers read no further.
term-position-meaning = A consumer's position is the next offset that it processes. Only a commit keeps that across a restart.
term-lag-meaning = The lag is how many records a reader is behind the high watermark.
term-skipped-meaning = The reader went past these records without processing them.
term-repeated-meaning = The group went back to an earlier offset, such as its last commit, and processed these records again.
term-rebalance-meaning = In a rebalance, a group shares out its partitions again, because a member has joined or left.
term-outage-meaning = For this time, clients tried to write or read, and nothing got through.
term-harm-meaning = The worst thing that happened in this run. The verdict above the picture says why.
term-hidden-meaning = The picture has no room for these, but they take part in the run.
term-run-meaning = One of two runs that are compared, both at the same instant.
