### Highwater in Traditional Chinese, as written in Taiwan. The texts and their ids are those of en.ftl.
### Terms: docs/reference/glossary.md. One space between a Chinese character and a Latin word or a number.

## Page: frame of the page

page-app-name = Highwater
page-tagline = 看看 broker 故障時，Kafka 叢集會怎樣。
page-skip-to-cluster = 跳到叢集
page-presets = 範例
page-preset-menu = 選擇範例
page-language = 語言
page-no-texts = { $language } 未能載入。請檢查網路連線，然後重新選擇。
page-appearance = 外觀
page-theme-auto = 跟隨系統
page-theme-light = 淺色
page-theme-dark = 深色
page-share = 分享
page-share-help = 複製連結：開啟後就是這份腳本的這個時間點
page-link-copied = 連結已複製，開啟後會停在 { $time }。
page-link-local = 這個位址在你的電腦上，別人打不開。
page-link-by-hand = 請複製此連結：
page-help = 說明
page-docs = 文件
page-fidelity = 跟真正的 Kafka 4.3.0 有多接近
page-close = 關閉
page-undo = 復原
page-tab-script = 腳本
page-tab-charts = 圖表
page-tab-flow = 叢集
page-tab-logs = 副本日誌
page-tab-requests = 請求
page-tab-events = 事件
page-views = 檢視
page-open-playground = 在 Highwater 中開啟
page-figure-empty = 這張插圖沒有腳本。請把腳本放進元素裡的 <pre>，或者緊接在它前面的程式碼區塊。

## Page: scripts

page-edited = { $title }（已修改）
page-new-script = 新腳本
page-open-file = 開啟檔案
page-open-file-help = 開啟這台裝置上的腳本或課程
page-check-setup = 檢查我的配置
page-more = 更多
page-more-actions = 關於這次執行
page-details-help = 預期、消費者群組和 Kafka 的保證
page-your-files = 你的檔案
page-choose-line = 點選事件後面的檔案和行號，即可查看那一行附近的日誌。
page-back-to-script = 返回腳本
page-back-to-files = 返回你的檔案
page-back-to-answer = 返回回答
page-open-as-script = 作為腳本開啟
page-apply-fix = 套用並重新檢查
page-applied = 這些變更只在頁面中，沒有寫到你的磁碟上。請複製或儲存檔案。
page-copy-file = 複製 { $name }
page-save-file = 儲存 { $name }
page-copy = 複製
page-save = 儲存
page-file-copied = 已複製 { $name }。
page-file-by-hand = 這個頁面沒有權限這樣做。請選取檔案內容後複製。
page-file-shown = 顯示的檔案
page-log-line = 第 { $number } 行
page-log-moment = 在圖表中顯示這個時刻
page-no-replay = 這些行沒有同時給出任何 partition 的 leader 和 ISR，所以無法重播。
page-show-line = 顯示這一行
page-findings = 問題
page-findings-losing = 其中會遺失
page-findings-weak = 有風險的設定
page-simulated = 模擬結果：{ $sentence }
page-replaying = 正在產生重播腳本…
page-paste-another = 在這裡貼上另一個檔案
page-own-scripts = 你的腳本
page-not-stored = 瀏覽器無法儲存你的腳本。點選「分享」可留下連結。
page-secret-masked = 密碼和金鑰在連結和瀏覽器的儲存空間中會以 *** 取代。
page-file-unreadable = 無法開啟檔案：{ $reason }。{ $help }。
page-broker-count = { $count } 個 broker
page-list-separator = 、
page-colon = ：
page-segment = { $first } – { $last }：{ $epoch }（{ $state }）
page-find-script = 尋找腳本或錯誤
page-no-example = 沒有符合的範例。
page-look-up = 當作錯誤來查詢
page-look-up-help = 它的含義、訊息是否已寫入，以及該檢查什麼
page-look-up-more = 另一個錯誤或問題
page-synonyms = 崩潰 = 當機、掛了、掛掉 | 中斷 = 無法使用 | 當選 = 選主 | 會遺失 = 掉資料、資料遺失 | 同步副本 = ISR | 高水位 = HW
page-rename = 重新命名
page-rename-script = 重新命名「{ $script }」
page-script-name = 腳本名稱
page-delete = 刪除
page-delete-script = 刪除「{ $script }」
page-script-deleted = 「{ $script }」已刪除。

## Page: lessons

page-lesson = 課程
page-lessons = 課程
page-lessons-begin = 從課程開始
page-lessons-help = 用十七堂短課學會副本機制：先猜，再執行，然後達成目標
page-lessons-missing = 課程沒有載入成功。請檢查網路連線，再重新開啟。
page-lesson-step = 第 { $number } 步，共 { $count } 步
page-lesson-right = 答對了。
page-lesson-wrong = 不對。正確答案是「{ $answer }」。
page-lesson-found = 目前：{ $found }
page-lesson-reached = 目標已達成。
page-lesson-over = 這是最後一步。
page-lesson-code = 腳本寫法
page-lesson-hint = 提示
page-lesson-solve = 看解答
page-lesson-replaced = 你的腳本已被取代。
page-lesson-reset = 重新開始
page-lesson-reset-help = 恢復這一步的起始腳本
page-lesson-other-script = 這個問題針對的是課程原來的腳本，而你已經修改過它。
page-lesson-continue = 繼續
page-lesson-next = 下一課
page-lesson-close = 離開課程
page-lesson-copied = 已複製，開啟就是這堂課。
page-lesson-faults = 這堂課有錯誤
page-lesson-fault = 第 { $line } 行：{ $problem }。
page-lesson-fault-help = 解決辦法：{ $help }

## Page: sharing

page-share-more = 更多分享方式
page-copy-link = 複製連結
page-copy-link-help = 開啟後停在目前時刻
page-copy-html = 複製嵌入程式碼
page-copy-html-help = 在你的網頁中顯示
page-copy-mdx = 複製 MDX 嵌入程式碼
page-copy-mdx-help = 用於 Docusaurus 等 React 網頁
page-copy-markdown = 複製 Markdown
page-copy-markdown-help = 附連結的圖片，用於 README 或 issue
page-save-svg = 將圖片儲存為 SVG
page-save-svg-help = 任意放大都清晰
page-save-png = 將圖片儲存為 PNG
page-save-png-help = 用於聊天和文件
page-save-slide = 將投影片儲存為 SVG
page-save-slide-help = 16:9，附有結論和設定
page-save-slide-png = 將投影片儲存為 PNG
page-save-slide-png-help = 1920 × 1080 像素
page-save-animation = 將動畫儲存為 SVG
page-save-animation-help = 訊息流動的動畫，可在 README 中播放
page-frame-title = Kafka 副本機制：{ $script }
page-embed-copied = 嵌入程式碼已複製，開啟後會停在 { $time }。
page-markdown-copied = Markdown 已複製。請把已儲存的圖片 { $file } 放在你的檔案旁邊，或拖入 issue。
page-picture-saved = 圖片已儲存：{ $file }
page-picture-failed = 瀏覽器無法繪製此圖片。請改為儲存 SVG。
page-nothing-to-draw = 還沒有圖片。請先執行沒有錯誤的腳本。
page-embed-by-hand = 請複製此嵌入程式碼：
page-markdown-by-hand = 請複製此 Markdown，並把已儲存的圖片放在你的檔案旁邊：
page-picture-by-hand = 在圖片上按右鍵或長按即可儲存。

## Page: editor

page-script-label = 腳本文字
page-no-problems = 腳本無誤
page-problem-count = { $count } 個問題
page-problem-at = 第 { $line } 行第 { $column } 欄
page-no-run = 此腳本有錯誤，無法執行。
page-no-run-here = 請在 Highwater 中開啟並修改。
page-severity-error = 錯誤
page-severity-warning = 警告
page-line-count = { $count } 行
page-link-length = 連結 { $count } 個字元
page-line-added = 已加入腳本：{ $line }
page-reset-to-preset = 還原範例

## Page: links

page-link-bad = 無法開啟此連結：{ $reason }
page-link-bad-help = 現在顯示的是一個範例。請重新索取連結，或選擇其他範例。

## Page: empty script

page-empty-title = 還沒有可執行的內容
page-empty-text = 選擇一個範例，或從下面幾行開始：
page-empty-use = 使用這幾行

## Page: run and verdict

page-running = 執行中：{ $now } / { $end }
page-stale = 腳本有錯誤，這裡顯示的仍是上一次成功執行的結果。
page-verdict = 結論
page-whole-run = 整次執行
page-crash-leader = 讓 leader 崩潰
page-why-ask = 為什麼？
page-why-late = 為什麼訊息確認這麼慢？
page-stopped = 已停在 { $now }（共 { $end }），結果只到這裡。
page-run-again = 執行到結尾
page-cut-short = 在 { $now } 停止：已達到 { $events } 個事件的上限。請縮短執行時間，或降低生產者的速率。
page-too-large = 在 { $now } 停止：已占用 { $size } MB 記憶體。請縮短執行時間、降低生產者的速率，或減少 partition。
page-acknowledged = 已確認
page-lost = 遺失
page-at-risk = 有風險
page-part-data = 資料
page-part-writes = 寫入
page-part-reads = 讀取
page-part-untested = 未測試
page-run-on = 繼續執行
page-repair-and-run-on = 恢復並繼續執行
page-repair-can-lose = 一次全部恢復可能遺失有風險的訊息。
page-refused = 被拒絕
page-in-doubt = 結果未知
page-duplicated = 重複
page-pending = 等待回應
page-in-doubt-help = 生產者逾時後放棄，但訊息仍可能已寫入日誌。
page-expect-held = 通過
page-expect-not-held = 未通過
page-promises = Kafka 的保證
page-promises-kept = { $count } 項保證成立
page-promises-broken = { $count } 項保證遭違反
page-promise-kept = 成立
page-promise-broken = 遭違反
page-promise-not-given = 此時不保證
page-expect-summary = { $all } 項斷言中 { $held } 項通過
page-expect-failed = { $all } 項斷言中 { $failed } 項未通過
page-details = 詳情
page-lost-values = { $producer } 遺失的訊息：編號 { $values }
page-at-risk-values = { $producer } 有遺失風險的訊息：編號 { $values }

## Page: settings

page-settings = 設定
page-settings-more = 更多設定
page-settings-broken = 腳本有錯誤，修正後才能在這裡變更。
page-settings-topic = topic
page-settings-producer = 生產者
page-set-brokers = broker 數
page-set-racks = 機架（可用區）
page-set-controllers = 控制器
page-set-consumers = 消費者
page-set-length = 執行時間
page-set-link = 較慢的鏈路
page-set-link-remove = 移除延遲
page-set-replication = 副本數
page-set-partitions = partition 數
page-set-min-insync = 至少需要的同步副本數
page-set-acks = 生產者等待誰確認
page-set-acks-all = all：所有同步副本
page-set-acks-leader = 1：leader
page-set-acks-none = 0：不等待
page-set-records = 每秒訊息數
page-set-session = broker 無心跳多久算離線
page-set-lag = follower 最多落後多久
page-set-request = 請求多久後逾時
page-set-default = 預設
page-set-less = { $setting }：減 1
page-set-more = { $setting }：加 1
page-set-later = 第 { $line } 行稍後會變更它
page-set-count = 請輸入 { $least } 到 { $most } 的整數。
page-set-replicas = 請輸入 1 到 { $most } 的整數：每個副本需要單獨的 broker。
page-set-rate = 請輸入每秒的訊息數，例如 50 或 0.5，最多 100000。
page-set-seconds = 請輸入秒數，例如 5 或 0.5。
page-set-millis = 請輸入毫秒數，例如 200；輸入 0 則恢復正常延遲。
page-set-differs = 各個 broker 的值不同，請在腳本中變更。
page-set-missing = Kafka { $version } 沒有這個設定。
page-set-error = 未變更。第 { $line } 行會因此出錯：{ $error }。
page-set-jump = 查看第 { $line } 行
page-line-changed = 腳本已修改：{ $line }
page-line-removed = 已從腳本刪除：{ $line }

## Page: cluster

page-release = Kafka 版本
page-cluster-at = { $time } 時的日誌
page-stage-help = 直線左側的訊息已提交
page-partition = Partition
page-all-partitions = 所有 partition
page-find-partition = 尋找 partition
page-partitions-shown = 第 { $first } 到 { $last } 個，共 { $all } 個
page-partitions-before = 前一頁 partition
page-partitions-after = 後一頁 partition
page-partitions-none = 沒有符合的 partition。
page-broker = broker { $id }
page-controller = 控制器
page-high-watermark = 高水位
page-log-end = LEO
page-role-none = 無副本
page-state-stale-leader = 仍以 leader 身分執行，epoch { $epoch }
page-epoch = epoch { $epoch }
page-will-be-cut = { $count } 筆訊息與 leader 的日誌不一致，將被截斷
page-not-replicated = { $count } 筆在高水位之上
page-behind = 落後 leader { $count } 筆
page-behind-and-coming = 落後 leader { $count } 筆，其中 { $coming } 筆在途中
page-since = 自 { $time } 起
page-slow-writes = 磁碟慢：每次寫入 { $length }
page-slow-requests = 處理慢：每個請求 { $length }
page-zoom-whole = 整個日誌
page-zoom-tail = 末尾
page-zoom-label = 顯示日誌的範圍
page-log-of = { $broker } 的日誌：LEO { $end }，高水位 { $high-watermark }
page-no-leader = 無 leader
page-leader = leader
page-epochs = leader · partition epoch
page-isr = ISR
page-isr-long = 同步副本（ISR）
page-elr-long = 可當選副本（ELR）
page-last-known-leader = 最後已知的 leader
page-replicas = 副本
page-controller-card = 控制器
page-voter-active = 活躍
page-voter-follows = follower
page-voter-wants-election = candidate
page-clients-card = 生產者與消費者
page-until = 截至 { $time }
page-network-card = 傳送中的請求
page-network-quiet = 此刻沒有
page-network-held = 因鏈路切斷而滯留
page-network-more = 另有 { $count } 個
page-leaders-per-broker = { $count } 個 leader
page-producer-name = 生產者
page-produced = 已生產
page-position = 位置
page-recovering = unclean 選舉後恢復中

## Page: faults

page-broker-actions = { $time } 時對 broker { $id } 做什麼？
page-do-crash = 崩潰：{ $node }
page-do-crash-help = kill -9：page cache 仍在
page-do-crash-controller-help = 重新啟動前不會選舉 leader
page-do-power-loss = 斷電：{ $node }
page-do-power-loss-help = 未 flush 到磁碟的訊息可能遺失
page-do-rack-power-loss-help = 其中的 broker 和控制器全部斷電，如同可用區故障
page-do-rack-cut-help = 機架內部的鏈路不受影響
page-do-stop = 停止：{ $node }
page-do-stop-help = 正常關閉
page-do-start = 啟動：{ $node }
page-do-start-help = 保留現有資料
page-do-pause = 暫停：{ $node }
page-do-pause-help = 相當於一次很長的 GC
page-do-resume = 恢復：{ $node }
page-do-resume-help = 結束暫停
page-do-cut = 切斷鏈路：{ $link }
page-do-cut-help = 請求與回應滯留，連線不中斷
page-do-slow = 鏈路變慢：{ $link }
page-do-slow-help = 每個請求或回應要 1 s
page-do-slow-disk = 磁碟變慢：{ $node }
page-do-slow-disk-help = 每次寫入要 200 ms
page-do-heal-disk = 恢復磁碟：{ $node }
page-do-heal-disk-help = 恢復平時的速度
page-do-slow-broker = 變慢：{ $node }
page-do-slow-broker-help = 處理時間是平時的 10 倍
page-do-heal-broker = 恢復：{ $node }
page-do-heal-broker-help = 恢復平時的速度
page-do-heal = 恢復鏈路：{ $link }
page-do-heal-help = 恢復到最初狀態
page-do-heal-all = 恢復所有鏈路
page-do-heal-all-help = 恢復到最初狀態
page-do-roll = 逐一重新啟動：{ $nodes }
page-do-roll-help = 滾動重新啟動：上一個恢復同步後，再重新啟動下一個
page-do-wipe = 清空磁碟：{ $node }
page-do-wipe-help = 重新啟動時沒有資料
page-do-fail-dir = 日誌目錄 { $dir } 故障：{ $node }
page-do-fail-dir-help = 其中的資料全部遺失
page-do-fill = 寫滿 { $node } 的磁碟
page-do-fill-help = 寫入失敗，但資料還在
page-do-free = 為 { $node } 的磁碟騰出空間
page-do-free-help = 下次啟動後才會使用
page-do-replace-dir = 更換日誌目錄 { $dir }：{ $node }
page-do-replace-dir-help = 空磁碟，下次啟動起使用
page-brokers = broker { $ids }
page-fault-for = { $fault }，持續 { $length }
page-add-fault = 加入故障
page-add-fault-at = 在 { $time } 加入故障
page-fault-broker = broker
page-fault-disk = 磁碟
page-fault-rack = 機架
page-fault-link = 鏈路
page-fault-controller = 控制器
page-fault-from = 鏈路的一端
page-fault-to = 鏈路的另一端
page-faults = 故障
page-faults-keys = 左右鍵移動故障，上下鍵切換故障，Enter 開啟選單，Delete 刪除。
page-faults-none = 點擊時間軸上的任意位置，在那一刻加入故障
page-faults-together = 從 { $time } 起的 { $count } 個故障
page-fault-when = { $time }
page-fault-at = { $fault }（{ $time }）
page-fault-end = 結束時刻：{ $fault }
page-fault-instead = 取代目前的故障
page-fault-ends = { $length } 後結束
page-fault-ends-help = 拖曳末端可以延長
page-fault-endless = 不自動結束
page-fault-jump = 在腳本中顯示
page-fault-remove = 刪除

## Page: transport

page-transport = 播放控制
page-play = 播放
page-pause = 暫停
page-previous-event = 上一個事件
page-next-event = 下一個事件
page-speed = 速度
page-flow = 叢集
page-node-at = { $name }，{ $time }
page-add-member = 為消費者群組新增成員
page-do-crash-client-help = kill -9：不會通知任何一方
page-do-restart-client-help = 一秒後啟動新的 process
page-do-stop-member-help = 正常關閉並離開消費者群組
page-fault-client = 用戶端
page-field-default = 預設：{ $value }
page-field-off = 因 { $setting } 而關閉
page-field-automatic = 自動
page-field-none = 無
page-field-unlimited = 不限
page-field-cluster = 整個叢集
page-field-topic = topic { $name }
page-field-link = 鏈路（全程）
page-group-name = 消費者群組
page-group-skipped = 跳過
page-group-repeated = 重複
page-group-stalled = 停滯
page-typing = 正在輸入…
page-reference = 語法參考
page-reference-search = 搜尋語法
page-reference-statements = 一行的開頭
page-reference-after = `{ $words }` 之後
page-reference-empty = 找不到。請少寫幾個詞。
page-resize-script = 腳本的寬度
page-resize-cluster = 叢集圖的高度
page-time-slider = 時間
page-time-of = { $time } / { $end }

## Page: charts

page-charts = 圖表
page-charts-only = 只顯示圖表
page-zoom-in = 放大。也可以在圖表上拖曳出一段時間。
page-zoom-out = 縮小
page-zoom-run = 全程
page-charts-keys = 圖表：← 和 → 移動時間，↑ 和 ↓ 選擇副本，+ 和 - 縮放
page-charts-table = 以表格顯示圖表
page-charts-table-of = { $partition } 的變化，以及變化後的狀態
page-charts-when = 時刻
page-charts-what = 變化
page-charts-more = 另有 { $count } 列未顯示，完整內容見事件清單。
page-state-said = { $time }：{ $leader }，ISR { $isr }，高水位 { $high-watermark }。
page-state-said-of = { $broker }：{ $state }。

## Page: events list

page-events = 事件
page-events-count = 顯示 { $shown } 條，共 { $all } 條
page-filter = 顯示
page-filter-key = 關鍵事件
page-filter-faults = 故障與操作
page-filter-isr = ISR 與 leader
page-filter-logs = 日誌
page-filter-clients = 生產者與消費者
page-filter-all = 全部
page-search-events = 尋找事件
page-events-none = 沒有符合的事件。
page-events-earlier = 更早 { $count } 條
page-events-later = 更晚 { $count } 條
page-zookeeper-sessions = Session
page-zookeeper-silent = { $length } 沒有心跳，上限 { $timeout }
page-zookeeper-stale = { $node } 仍以控制器身分執行，epoch { $epoch }
page-zookeeper-disconnected = 連線已中斷
page-messages = 此刻前後的請求與回應
page-messages-window = 時間視窗
page-messages-routine = 也顯示心跳和空的 fetch
page-messages-many = 請求與回應共 { $count } 個，無法繪製。請選擇更短的時間視窗。
page-metrics = 此刻的 Kafka 指標
page-metrics-help = Kafka 透過 JMX 回報的值
page-metrics-none = 這次執行沒有改變任何 Kafka 指標。
page-metrics-node = 位置
page-metrics-value = 值
page-metrics-since = 起於
page-metrics-next = 下一次變化
page-metrics-at = { $time } 變為 { $value }
page-metrics-marks = 累計次數
page-metrics-start = 開始
page-advice = 怎樣才能避免
page-advice-ask = 怎樣才能避免？
page-advice-more = 全部解決辦法
page-advice-help = 以同樣的故障重新執行，每次只改一項設定
page-advice-trying = 已執行 { $count } 次
page-advice-done = 用同樣的故障執行了 { $count } 次
page-advice-useless = { $count } 項改動無效
page-advice-try = 試一試
page-advice-try-help = 在腳本中做此改動並執行
page-advice-none = 沒有任何單項設定能避免。
page-groups-account = 消費者群組
page-losses = 會遺失資料嗎？
page-losses-help = 在此叢集上嘗試各種故障，直到有一種會遺失資料
page-losses-intro = 選擇最多出現多少次故障。尋找時會改變故障發生的時間和所在的 broker，也可能讓生產者突然送出大量訊息。
page-losses-crash = 崩潰
page-losses-power-loss = 斷電
page-losses-restart = 重新啟動
page-losses-pause = 暫停
page-losses-cut = 鏈路中斷
page-losses-slow = 鏈路變慢
page-losses-rack = 機架故障
page-losses-alone = 不包含腳本本身的故障
page-losses-search = 尋找
page-losses-tried = 已嘗試 { $tried } / { $all } 種故障時序
page-losses-stopped = 嘗試 { $tried } 種故障時序後停止，其中沒有發現問題。
page-losses-when = 只要發生以下情況：
page-losses-open = 以腳本開啟
page-losses-prevent = 尋找能避免它的設定
page-losses-opened = 這是找到的腳本。復原可回到之前的腳本。
page-decided = 從何時起已成定局？
page-decided-help = 換成其他故障時，結果相同的機率
page-decided-open = 執行結束時有 leader 離線，還不知道遺失了什麼。
page-cure = 避免此問題：{ $change }
page-why = 為什麼
page-why-nothing = 此 partition 沒有出現問題。
page-why-before = 上一件事
page-why-after = 下一件事
page-why-story = 事情的經過
page-because = 原因

## Page: records

page-tab-records = 訊息
page-records = 訊息的去向
page-records-none = 這次執行中沒有生產者傳送訊息。
page-fate-filter = 顯示哪些訊息
page-fate-notable = 有問題
page-fate-notable-help = 有以下任何一種問題的訊息
page-fate-lost-help = 已確認，但在不再發生故障的前提下，能成為 leader 的副本都沒有它
page-fate-at-risk-help = 已確認，是否遺失取決於接下來的情況
page-fate-read-and-gone = 讀過後遺失
page-fate-read-and-gone-help = 消費者讀過，但結束時不在 leader 的日誌中
page-fate-late = 確認過慢
page-fate-late-help = 傳送 1 s 之後才得到確認
page-fate-refused-help = 生產者收到了錯誤回應
page-fate-present = 回報失敗但已寫入日誌
page-fate-present-help = 被拒絕或逾時，但已寫入日誌
page-fate-duplicated-help = 在 leader 的日誌中不止一份
page-fate-reordered = 亂序
page-fate-reordered-help = 在日誌中排在更晚傳送的訊息之後
page-fate-misdecided = 標記錯誤或缺少
page-fate-misdecided-help = 交易懸置，或日誌中的結果與生產者得知的不同
page-fate-aborted = 已中止
page-fate-aborted-help = 交易已中止。這不算遺失：它們從未被承諾
page-fate-in-committed = 所在交易已提交
page-fate-in-aborted = 所在交易已中止
page-fate-in-open = 所在交易尚未結束
page-fate-in-hanging = 不會再有標記來結束所在交易
page-fate-in-hidden = 已提交，卻被中止標記隱藏
page-fate-in-exposed = 未提交，卻因提交標記而可見
page-do-commit-transaction-help = 應用程式提交已傳送的訊息。此後只在腳本要求時提交。
page-do-abort-transaction-help = 訊息留在日誌中，read_committed 會跳過它們。
page-do-commit-transaction = 提交 { $name } 的交易
page-do-abort-transaction = 中止 { $name } 的交易
page-fate-pending-help = 到執行結束仍沒有回應
page-fate-any = 全部
page-fate-any-help = 所有生產者的所有訊息
page-fate-notable-none = 沒有問題：得到回應的訊息都在 1 s 內確認，在日誌中只有一份，順序正確。
page-fate-none = 沒有這種訊息。
page-fate-count = { $count } 筆
page-fate-more = 還有 { $count } 列
page-fate-group = 另有 { $count } 筆情況相同，分布在 { $partitions } 個 partition
page-fate-offsets = offset { $offsets }
page-fate-sent = { $when } 傳送
page-fate-acknowledged = { $when } 確認
page-fate-acknowledged-late = { $when } 才確認，最多等了 { $wait }
page-fate-refused = { $when } 被拒絕：{ $error }
page-fate-given-up = { $when } 逾時
page-fate-unanswered = 到結束沒有回應
page-fate-read = { $consumer } 於 { $when } 讀取
page-fate-retried = { $when } 重試時又寫入一份，{ $offsets }
page-fate-again = { $when } 又寫入一份，{ $offsets }
page-fate-after-later = 在日誌中排在更晚傳送的訊息之後
page-fate-in-log = 結束時在日誌中
page-fate-possible = 仍可能恢復：某個可能當選的副本還有，或者請求還在路上
page-fate-kept = 尚未出現在 leader 的日誌中：某個可能當選的副本還有，或者請求還在路上
page-fate-at-risk = 執行結束時有遺失風險
page-fate-never-appended = 從未寫入日誌
page-fate-expired = 已依保留政策刪除
page-fate-gone = 已不在 leader 的日誌中
page-fate-gone-elected = { $time } 起遺失：當選的 { $leader } 沒有這些訊息（leader epoch { $epoch }）
page-fate-gone-unclean = { $time } 起遺失：unclean 選舉讓 { $leader } 當選（leader epoch { $epoch }）
page-fate-gone-astray = 由已不是 leader 的 { $writer } 寫入：{ $leader } 已經在 { $time } 當選（leader epoch { $epoch }）
page-fate-truncated = { $node } 在 { $time } 截斷了日誌
page-fate-replica-deleted = { $node } 在 { $time } 刪除了副本
page-fate-power-lost = { $node } 在 { $time } 斷電，它還沒有 flush 到磁碟
page-fate-wiped = { $node } 的磁碟在 { $time } 遺失
page-fate-stranded = { $nodes } 上還有，但不在 leader 的日誌中
page-fate-separator = ；
page-availability = Partition 的可用性
page-availability-led = 有 leader
page-availability-progress = acks=all 可寫入
page-availability-progress-help = leader 在執行，同步副本不少於 min.insync.replicas，沒有訊息等待超過 1 s
page-availability-writes = 生產者寫入成功
page-availability-writes-help = 沒有生產者超過 1 s 寫入不成功
page-availability-without = 中斷 { $length }：
page-availability-full = { $count } 個 partition 始終有 leader 和足夠的同步副本，生產者的寫入也沒有中斷。
page-availability-always = 始終
page-availability-group = { $name } 及 { $count } 個類似的 partition
page-latency = 延遲（從傳送到確認）
page-latency-half = P50
page-latency-of = P{ $percent }
page-latency-all = 最大
page-fate-show = 列出這些訊息
page-key-records = 訊息的去向

## Page: comparison

page-tab-compare = 比較

## Two runs side by side

diff-before = 之前
diff-after = 之後
diff-title = 前後比較
diff-script = 腳本
diff-lost = 遺失
diff-skipped = 跳過
diff-at-risk = 有風險
diff-duplicated = 重複寫入
diff-repeated = 重複處理
diff-reordered = 亂序
diff-failed = 傳送失敗
diff-writes = 無法寫入
diff-reads = 無法讀取
diff-latency = 延遲中位數
diff-amount = { $what } { $amount }
diff-same-script = 兩個腳本的內容相同。
diff-more-lines = 另有 { $count } 處
diff-safe = 同樣的 { $count } 筆訊息現在是安全的。
diff-written = 同樣的 { $count } 筆訊息現在是安全的：它們從 { $time } 起才寫入。
diff-fates = 同樣的 { $count } 筆訊息：{ $fates }。
diff-kept = 安全
diff-open = 未定
diff-gone = 最嚴重的問題消失了（{ $harm }）。
diff-less = 最嚴重的問題減輕了（{ $harm }）。
diff-stays = 最嚴重的問題還在（{ $harm }）。
diff-worse = 這個變更讓情況變差了（{ $harm }）。
diff-other-clients = 之前那次執行中的某個用戶端不在了或沒有傳送訊息，所以問題變少並不代表什麼（{ $harm }）。
diff-parts = 兩次執行從 { $time } 開始不同。
diff-apart = 兩次執行從一開始就不同。
diff-parting = 從這裡起不同
diff-ghost = 之前
diff-ghost-lost = 之前：遺失 { $count } 筆
diff-ghost-note = 之前的那次執行
diff-pin = 固定這次執行
diff-pin-help = 之後每次變更都會顯示它帶來的變化
diff-pinned = 這次執行已固定。修改腳本即可看到前後比較。
diff-unpin = 停止比較
diff-unreadable = 缺少之前的那次執行（{ $reason }）

## One setting, all its values

sweep-title = 嘗試所有值
sweep-help = 一兩個設定，或故障的長度
sweep-columns = 改變
sweep-rows = 以及
sweep-nothing = 不改變其他
sweep-values = { $name } 的值
sweep-length = 「{ $fault }」的長度
sweep-start = 全部執行
sweep-running = 正在執行
sweep-progress = 已執行 { $done } / { $all } 次
sweep-open = 點選結果即可開啟那次執行。
sweep-fine = 無損害
sweep-lucky = 這次沒有遺失
sweep-other = 見結論
sweep-invalid = 無法執行
sweep-too-long = 這次執行太長，無法完成。
sweep-unknown = `{ $name }` 不是這個腳本中生產者、消費者、topic 或 broker 的設定；請寫一個設定（如 `acks`），或者 `for`、`seed`、`kafka`
sweep-no-values = 請寫出 `{ $name }` 的值，例如 `1,2,5` 或 `1s..20s:2s`
sweep-bad-value = `{ $value }` 既不是值也不是範圍；範圍請寫成 `1..5` 或 `1s..20s:2s`
sweep-no-fault = 腳本中沒有可以指定長度的故障；請先加入一個
sweep-which-fault = 請用行號指明故障：{ $names }
sweep-twice = 請選擇一項，或兩個不同的項目
sweep-too-many = 這需要執行 { $count } 次，上限是 { $most } 次；請減少值的數量
sweep-errors = 腳本有錯誤；請先修正
page-compare = 與 Raft 和主從複製比較
page-compare-intro = 用同樣的 broker、鏈路、故障、生產者和隨機種子，再執行幾遍這份腳本：分別用其他設定的 Kafka、quorum（Raft）和主從複製。
page-compare-ask = 比較 { $partition }
page-compare-running = { $number } / { $all }：{ $scheme }
page-compare-stop = 停止
page-compare-stopped = 已停止：{ $all } 種方案中執行了 { $known } 種。
page-compare-again = 重新執行
page-compare-stale = 腳本已變更，這是變更之前的結果。
page-compare-none = 無法比較：這次執行沒有建立 { $partition }。
page-compare-mistakes = 腳本有錯誤，修正後才能比較。
page-compare-subject = { $partition }，副本在 broker { $brokers }：{ $length } 內 { $records } 筆訊息，種子 { $seed }
page-compare-scheme = 方案
page-compare-as-written = 你的腳本
page-compare-stalled = 無確認（合計）
page-compare-stalled-help = 有訊息在等待，卻連續 1 s 以上沒有確認的總時間；下面是其餘時間的占比
page-compare-available = { $part } 可用
page-compare-half-help = 一半已確認的訊息從傳送到回應不超過此時間
page-compare-tail-help = 99% 的已確認訊息不超過此時間
page-compare-messages = 請求與回應
page-compare-messages-help = 每筆已確認的訊息平均需要的請求與回應，不計消費者與管理員
page-compare-copies = 副本數（一次崩潰）
page-compare-copies-help = 一次崩潰後不遺失已確認的訊息，需要多少個副本；下面是確認時至少有幾個副本已有這筆訊息
page-compare-at-least = 確認時 ≥ { $number }
page-compare-no-number = 加多少副本都沒用
page-compare-assumed = 假設條件
page-compare-assumed-kafka = Kafka 在 Highwater 的模擬器中執行，設定見各列。
page-compare-assumed-quorum = Raft 依論文實作：任期、投票、過半數提交。它先 flush 到磁碟再回應，而磁碟不花時間。
page-compare-assumed-backup = 主從方案有一個各方都信任的監控節點，它依副本分配順序，把第一個在線上的副本升為主節點。同步複製會等目前所有成員寫完，非同步複製誰都不等。
page-compare-assumed-detection = 所有方案都在 broker.session.timeout.ms 之後發現故障。只比較一個 partition。
page-compare-docs = 詳細說明與範例
page-key-compare = 與 Raft 和主從複製比較

## Page: help dialog

page-help-title = 如何使用本頁
page-help-script = 你的每次更改都會寫入腳本，腳本隨即以相同的隨機種子從頭執行。
page-help-stage = 用「加入故障」按鈕，或點擊時間軸上方的軌道來加入故障。拖曳故障可以改變它的時間。
page-help-time = 拖曳滑桿可以移動時間。在圖表上拖曳出一段時間、雙指縮放或按住 Ctrl 捲動滾輪，都可以縮放。按兩下回到全程。
page-help-keys = 快速鍵
page-shortcuts = 啟用單鍵快速鍵
page-key-play = 播放或暫停
page-key-step = 上一個或下一個事件
page-key-second = 後退或前進一秒
page-key-ends = 到開頭，到結尾
page-key-marks = 在滑桿上：下一個標記，上一個標記
page-key-speed = 減速，加速
page-key-window = 放大、縮小、顯示全程
page-key-edit = 編輯腳本；連按兩次 Esc 離開
page-key-undo = 復原對腳本的上一次修改
page-key-zoom = 整個日誌或末尾
page-key-help = 本說明

## Page: 圖例

page-legend-title = 這些標記是什麼意思？
page-legend-others = 日誌、請求與比較中的標記
page-legend-logs = 各 broker 的日誌
page-legend-committed = 已提交
page-legend-uncommitted = 未提交
page-legend-lost = 已確認，但在這次執行中隨後遺失
page-legend-cut = 與 leader 的日誌不一致：將被截斷
page-legend-epoch = 新的 leader epoch 開始；e1 是 epoch 1 的簡寫
page-legend-down = 離線 broker 的日誌
page-legend-paused = 暫停的 broker 的日誌
page-legend-hw = 高水位：低於它的訊息都已提交
page-legend-own-hw = 該 broker 所知的高水位
page-legend-consumer = 消費者的下一個讀取位置
page-legend-slider = 時間滑桿
page-legend-above = 故障、恢復和其他操作，符號與圖表相同
page-legend-new-leader = 更換 leader，或沒有 leader
page-legend-isr-change = ISR 變化
page-legend-cursor = 目前顯示的時刻
page-legend-ghost = 指標所在的時刻
page-step = 單步
page-step-help = 下一步（.）
page-step-back = 上一步（,）
page-key-message = 上一步或下一步
page-keep-going = 繼續執行
page-keep-going-help = 延長執行時間並繼續播放
page-speed-faults = 故障時放慢
page-speed-follow = 跟隨一筆訊息
page-odds = 試了 { $all } 個崩潰時刻，其中 { $count } 個會遺失訊息。
page-finding-fix = 正在尋找對策…
page-producer-button = 生產者
page-build = 新增或移除（從執行開始生效）
page-add-producer = 為 { $topic } 新增生產者
page-add-member-of = 為消費者群組 { $group } 新增成員
page-add-topic = 新增 topic
page-add-partition = 為 { $topic } 新增 partition
page-add-broker = 新增 broker
page-add-rack = 新增可用區（機架）
page-racks-help = 從執行開始，把 broker 重新分佈到各可用區
page-remove = 移除 { $name }
page-remove-topic = 移除 topic { $topic }
page-remove-help = 從整次執行中移除，依賴它的行一併移除
page-add-replica = 在這裡新增 { $partition } 的副本
page-from-start = 從執行開始就存在
page-move-replica = 把 { $partition } 從 broker { $from } 遷到 broker { $to }
page-throttled-move = { $move }，限流 { $rate }/s
page-throttle-move = 把遷移限流到 { $rate }/s
page-unthrottle = 取消限流
page-remove-replica = 移除 { $partition } 的這個副本
page-life-title = { $record } 的經歷
page-life-appended = { $when } 由 { $broker } 寫入，offset { $offset }
page-life-copied = { $when } 由 { $broker } 複製
page-life-committed = { $when } 提交
page-life-other = 這一份已被遺失棄；以上說的是另一份
page-previous-record = 日誌中的上一筆訊息
page-next-record = 日誌中的下一筆訊息
page-broker-menu = { $broker } 的故障和設定
page-other-formats = 其他格式…
page-zoom-loss = 放大到遺失的訊息
page-help-picture = 點擊圖中的 broker、鏈路或用戶端，可以讓它出故障或修改設定；點擊格子可以檢視那筆訊息的經歷。用「發 1 筆」和「單步」可以一步步跟隨一筆訊息。
page-list-lost = 列出遺失的訊息
page-last-record = 它最後一筆訊息的經歷
page-group-button = 消費者群組
page-placed-anew = 視為一開始就有，所以其他副本的位置可能不同
page-join-now = 讓一個新成員現在加入消費者群組 { $group }
page-redo = 重做
page-move-to-rack = 把它放到機架 { $name }

## Explanations: names

why-broker = broker { $id }
why-brokers = broker { $ids }
why-controller = 控制器
why-controller-alone = 控制器
why-one-controller = 控制器 { $id }
why-rack = 機架 { $name }
why-racks = 機架 { $names }
why-with-rack = { $fault }（整個{ $racks } 都是如此）
why-administrator = 管理員
why-administrator-alone = 管理員
why-producer = 生產者 { $name }
why-consumer = 消費者 { $name }
why-everyone = 所有節點
# $one, $other
why-link-between = { $one } 與 { $other } 之間
# $one, $other
why-link-from-to = 從 { $one } 到 { $other }
why-nobody = 無
why-and = { $first } 和 { $last }
why-clause-and = { $first }，{ $last }
why-clause-list = ，
why-or = { $first } 或 { $last }
why-list = 、
why-semicolon = ；
why-full-stop = 。
why-source-default = 預設值
why-source-topic = topic { $topic }
why-source-cluster = 叢集

## Explanations: what is explained

why-elected = { $leader } 取代 { $before } 成為 { $partition } 的 leader，leader epoch { $epoch }
why-elected-first = { $partition } 原本沒有 leader，{ $leader } 成為 leader，leader epoch { $epoch }
why-elected-unclean = { $leader } 經 unclean 選舉成為 { $partition } 的 leader，leader epoch { $epoch }
why-leader-lost = { $partition } 失去了 leader（原為 { $before }，leader epoch { $epoch }）
why-with-isr = { $change }；ISR { $before } → { $after }
why-isr-shrunk = { $members } 離開 { $partition } 的 ISR：{ $before } → { $after }
why-isr-expanded = { $members } 加入 { $partition } 的 ISR：{ $before } → { $after }
why-elr-shrunk = { $members } 離開 { $partition } 的 ELR：{ $before } → { $after }
why-reassigned = { $partition } 改為分配到其他副本：{ $before } → { $after }
why-proposal-refused = 控制器拒絕 { $leader } 為 { $partition } 提議的 ISR：{ $error }
why-proposal-answered = { $leader } 為 { $partition } 提議了 ISR，控制器的回應是 { $error }
why-fenced = { $broker } 被隔離（fenced）
why-unfenced = { $broker } 解除隔離
why-node-deleted = { $broker } 在 ZooKeeper 中的節點消失，所以控制器視它為離線
why-node-created = { $broker } 在 ZooKeeper 中重新建立了節點，因此控制器認為它已上線
why-shutting-down = 控制器開始正常關閉 { $broker }
why-registration-refused = 控制器拒絕註冊 { $broker }，共 { $count } 次（{ $error }）
why-held = { $partition } 的高水位停在 { $high-watermark } 長達 { $length }，而 { $leader } 的 LEO 已經到 { $end }
why-truncated = { $replica } 將 { $partition } 的日誌截斷到 offset { $offset }，刪除了 { $count } 筆訊息
why-power-lost = { $replica } 遺失 { $partition } 的 { $count } 筆未寫入磁碟的訊息
why-power-lost-to = { $replica } 遺失 { $partition } 的 { $count } 筆未寫入磁碟的訊息，日誌退到 offset { $offset }
why-refused = { $producer } 放棄寫入 { $partition } 的 { $count } 筆訊息：{ $error }
why-retried = { $producer } 重試寫入 { $partition } 的 { $count } 批訊息：{ $error }
why-position-reset = { $consumer } 在 { $partition } 的位置從 offset { $from } 移到 { $to }
why-consumer-failed = { $consumer } 停止讀取 { $partition }：{ $error }
why-lost = { $producer } 寫入 { $partition } 的 { $count } 筆訊息已確認卻遺失：編號 { $records }
why-duplicated = { $producer } 的 { $count } 筆訊息在 { $partition } 中重複：編號 { $records }
why-late = { $producer } 寫入 { $partition } 的 { $count } 筆訊息確認過慢，最慢的一筆送出 { $wait } 後才確認：編號 { $records }
why-pending = { $producer } 寫入 { $partition } 的 { $count } 筆訊息到執行結束仍在等待回應：編號 { $records }
why-at-risk = { $producer } 寫入 { $partition } 的 { $count } 筆訊息已確認，但有遺失風險：編號 { $records }
why-no-controller = { $nodes } 從 { $time } 起有 { $length } 沒有執行，期間無法選舉 leader
why-no-majority = 少了 { $nodes }，控制器從 { $time } 起不足多數，有 { $length } 無法選舉 leader
why-no-active-controller = 從 { $time } 起有 { $length } 沒有控制器獲得多數，期間無法選舉 leader
why-stopped-itself = { $broker } 在 { $time } 自行停止
why-logs-differ = { $replicas } 上 { $partition } 的訊息在 offset { $first } 至 { $last } 不一致
why-log-differs = { $replicas } 上 { $partition } 的訊息在 offset { $offset } 處不一致
why-reads-stopped = { $consumer } 有 { $length } 讀不到 { $partition } 中等著的訊息
why-missed = { $consumer } 漏讀了 { $partition } 的 { $count } 筆已提交的訊息
why-unavailable = { $partition } 有 { $length } 沒有可用的 leader
why-isr-write-failed = { $leader } 無法把 { $partition } 的新 ISR 寫入 ZooKeeper

## Explanations: what happened to nodes and links

why-crashed = { $nodes } 在 { $time } 時崩潰
why-wiped = { $nodes } 的磁碟在 { $time } 換成空的
why-lost-tail = { $nodes } 在 { $time } 遺失了一個日誌的末尾
why-log-dir-failed = { $nodes } 的一個日誌目錄在 { $time } 發生故障
why-disk-filled = { $nodes } 的磁碟在 { $time } 被其他檔案佔滿
why-lost-power = { $nodes } 在 { $time } 斷電
why-stopped = { $nodes } 在 { $time } 開始關閉
why-restarted = { $nodes } 在 { $time } 時重新啟動
why-paused = { $nodes } 從 { $time } 起暫停
why-paused-until = { $nodes } 從 { $time } 到 { $end } 暫停
why-cut = { $links } 的鏈路從 { $time } 起中斷
why-cut-until = { $links } 的鏈路從 { $time } 到 { $end } 中斷
why-slowed = { $links } 的鏈路從 { $time } 起延遲為 { $latency }
why-slowed-until = { $links } 的鏈路從 { $time } 到 { $end } 延遲為 { $latency }
why-slow-disk = { $nodes } 的磁碟從 { $time } 起每次寫入要 { $latency }
why-slow-disk-until = { $nodes } 的磁碟從 { $time } 到 { $end } 每次寫入要 { $latency }
why-slow-broker = { $nodes } 從 { $time } 起處理時間是平時的 { $factor } 倍
why-slow-broker-until = { $nodes } 從 { $time } 到 { $end } 處理時間是平時的 { $factor } 倍

## Explanations: where there is nothing to explain

why-nothing = 沒有需要解釋的事：leader、ISR 和訊息都沒有受影響

## Explanations: reasons

why-not-caught-up = { $replica } 自 { $time } 起未追上 { $leader }。leader 會把落後超過 { $limit } 的 follower 移出 ISR（replica.lag.time.max.ms）；它每 { $interval } 檢查一次，在 { $noticed } 發現。
why-never-caught-up = { $replica } 在本 leader epoch 內從未追上 { $leader }。leader 會把落後超過 { $limit } 的 follower 移出 ISR（replica.lag.time.max.ms）；它每 { $interval } 檢查一次，在 { $noticed } 發現。
why-only-the-end-counts = { $replica } 一直在拉取。但在 0.10.2 之前（KAFKA-4485），follower 只有從 leader 日誌的最末端拉取才算追上；總是慢一次拉取的永遠到不了那裡。
why-too-far-behind = { $replica } 比 { $leader } 落後 { $records } 筆訊息，而 replica.lag.max.messages 是 { $limit }。在 0.9 之前（KIP-16），光是這一點 follower 就會被移出 ISR，哪怕只是片刻。leader 每 { $interval } 檢查一次，在 { $noticed } 發現。
why-silent = { $replica } 沒有向 { $leader } 拉取的時間超過了 replica.lag.time.max.ms（{ $limit }）；leader 每 { $interval } 檢查一次，在 { $noticed } 發現。
why-slow-link = { $links } 的鏈路延遲為 { $latency }
why-slow-answers = { $leader } 回應一次拉取要花 { $length }（fetch.send.time）
why-session-ended = 控制器最後一次收到 { $broker } 的心跳是在 { $last-heard }。超過 { $timeout } 沒有心跳的 broker 會被隔離（broker.session.timeout.ms）；控制器每 { $interval } 檢查一次，在 { $noticed } 發現。
why-session-ended-at-once = 控制器最後一次收到 { $broker } 的心跳是在 { $last-heard }。超過 { $timeout } 沒有心跳的 broker 會被隔離（broker.session.timeout.ms）；控制器在 { $noticed } 發現。
# $controller, $broker, $last-heard, $timeout, $interval, $noticed
why-new-session-ended = { $controller } 在 { $last-heard } 接管叢集，並為 { $broker } 建立了新 session。超過 { $timeout } 沒有心跳的 broker 會被隔離（broker.session.timeout.ms）；控制器每 { $interval } 檢查一次，在 { $noticed } 發現。
# $controller, $broker, $last-heard, $timeout, $noticed
why-new-session-ended-at-once = { $controller } 在 { $last-heard } 接管叢集，並為 { $broker } 建立了新 session。超過 { $timeout } 沒有心跳的 broker 會被隔離（broker.session.timeout.ms）；控制器在 { $noticed } 發現。
why-session-expired = ZooKeeper 最後一次收到 { $broker } 的請求是在 { $last-heard }，而 zookeeper.session.timeout.ms 為 { $timeout }{ $agreed }。ZooKeeper 只在每個 tick 檢查 session 是否過期（tickTime 為 { $tick }），因此這次 session 到 { $noticed } 才結束。
why-session-agreed = （ZooKeeper 將它限定在 2 到 20 個 tick 之間，取 { $timeout }）
why-session-closed = { $broker } 停止時關閉了與 ZooKeeper 的 session。
why-node-gone = { $broker } 在 ZooKeeper 中的節點已消失。控制器會把這樣的 broker 移出所有 ISR，它也不能擔任 leader。
why-fenced-leaves-isr = { $broker } 被隔離。被隔離的 broker 會移出所有 ISR，也不能擔任 leader。
why-log-dir-lost = { $broker } 的一個日誌目錄發生故障。對放在其中的 partition，該 broker 離開 ISR，也不再擔任 leader。
why-shutdown-asked = { $broker } 在 { $time } 請求正常關閉：停止之前，控制器將它移出所有 ISR，並把它領導的 partition 交給其他 broker。
why-unclean-restart = { $broker } 在非正常關閉後重新註冊。未 flush 到磁碟的訊息可能缺失，所以離開 ISR 和 ELR。
why-registered-again = { $broker } 重新啟動後重新註冊，因此被移出 ISR。
why-session-lives = { $broker } 在舊 session 過期之前重新啟動（最後一次心跳早於 { $last-heard }，{ $setting } 為 { $timeout }）。過期之前，它被視為 ID 相同的另一個 broker 而遭拒絕。
why-session-lives-unknown = { $broker } 在舊 session 過期之前重新啟動（{ $setting } 為 { $timeout }）。過期之前，它被視為 ID 相同的另一個 broker 而遭拒絕。
why-candidates = 按副本分配順序逐個檢查：{ $replicas }。
why-candidates-by-isr = 按 ISR 中的順序逐個檢查：{ $replicas }。
why-chosen = { $leader } 是第一個有資格的副本，因此當選。
why-chosen-nobody = 沒有副本有資格當選。
why-longest-log = elects-most-up-to-date 讓有資格的副本中日誌最長的 { $leader } 當選（任何 Kafka 版本都沒有這條規則）：{ $logs }。
why-log-of = { $replica } 的 LEO 是 { $end }
why-st-valid = { $replica } 在 ISR 中且可用
why-st-valid-elr = { $replica } 可用，且在 ELR 中（ISR 為空時算數）
why-st-out-of-sync = { $replica } 不在 ISR 中
why-st-gone = { $replica } 已從 ZooKeeper 消失
why-st-fenced = { $replica } 被隔離
why-st-shutting-down = { $replica } 正在關閉
why-st-restarted = { $replica } 在非正常關閉後重新啟動
why-st-log-dir = { $replica } 失去了存放該副本的日誌目錄
why-unclean-setting = unclean.leader.election.enable 為 true，所以不在 ISR 中的 { $leader } 也可以擔任 leader。它沒有的已提交訊息會遺失。
why-unclean-always = 0.8.2 之前，{ $leader } 即使不在 ISR 中也可以當選 leader。它沒有的已提交訊息會遺失。
why-unclean-administrator = 管理員請求 unclean 選舉，所以不在 ISR 中的 { $leader } 也可以擔任 leader。它沒有的已提交訊息會遺失。
why-unclean-last-known = ISR 和 ELR 都是空的，而最後已知的 leader { $leader } 已恢復。無論 unclean.leader.election.enable 是什麼值，它都會再次當選 leader，這段期間遺失的訊息不會恢復。
why-waits-for = unclean.leader.election.enable 為 { $value }，因此 partition 等待 { $replicas }。
why-waits-for-nobody = unclean.leader.election.enable 為 { $value }，而且沒有可以等待的副本。
why-waits-for-anybody = unclean.leader.election.enable 為 true，所以最先恢復的副本直接當選 leader，不管少了多少訊息。
why-waits-for-first = 0.8.2 之前，最先恢復的副本即使缺少訊息也會當選 leader。
why-last-member-stays = ISR 的最後一個成員即使暫時不能當選 leader 也會保留：{ $replica }。這樣才知道誰的日誌完整。
why-enters-elr = ISR 現在少於 min.insync.replicas（{ $minimum }），所以不能再提交任何訊息，{ $replicas } 移入有資格當選的副本（ELR）。ELR 的成員有全部已提交的訊息，ISR 是空的時候可以當選 leader 而不遺失資料。
why-preferred-asked = 管理員請求首選 leader，即分配中的第一個：{ $leader }。
why-preferred-timer = { $leader } 是首選 leader，即分配中的第一個，且在 ISR 中；控制器每 { $interval } 交還一次領導權（leader.imbalance.check.interval.seconds）。
why-preferred-zookeeper = { $leader } 是首選 leader（副本分配中的第一個），而且在 ISR 中。控制器在當選 5 s 後把 leader 交還給首選 leader，此後每 { $interval } 一次（leader.imbalance.check.interval.seconds）。
why-caught-up = { $replica } 向 { $leader } 拉取從 offset { $offset } 開始的訊息：它的日誌已到達高水位（{ $high-watermark }）和 leader epoch { $epoch } 的起點（{ $start }）。它既沒有被隔離，也沒有在關閉，所以加入 ISR。
why-caught-up-to-start = { $replica } 向 { $leader } 拉取從 offset { $offset } 開始的訊息：它的日誌已到達高水位（{ $high-watermark }）和 leader epoch { $epoch } 的起點（{ $start }）。3.3 之前沒有其他要求，所以它加入 ISR。
why-caught-up-to-mark = { $replica } 向 { $leader } 拉取從 offset { $offset } 開始的訊息：它的日誌已到達高水位（{ $high-watermark }）。2.0.1 之前沒有其他要求，所以它加入 ISR。
why-below-epoch-start = { $replica } 的日誌到 { $end } 就結束了，在 leader epoch { $epoch } 的起點（{ $start }）之前。兩者之間的內容可能已提交，而 { $replica } 沒有。自 2.0.1 起（KAFKA-7128），follower 必須先複製這部分。
why-fenced-joins = { $replica } 在 { $time } 被隔離，此時仍被隔離。自 3.3 起（KIP-841），被隔離的 broker 不得加入 ISR；之前沒有這項檢查。
why-stale-proposal = { $leader } 在 { $proposed } 提議了這個變更。控制器收到之前，{ $replica } 已在 { $restarted } 重新啟動，所以提議針對的是上一個 process。自 3.5 起（KIP-903），控制器根據 broker epoch 發現這一點並拒絕。
why-joined-isr = { $replica } 在 { $time } 加入了 ISR。
why-was-out = { $replica } 在 { $time } 離開 ISR。
why-came-back = { $broker } 在 { $started } 啟動，在 { $time } 解除隔離。
why-came-back-zookeeper = { $broker } 在 { $started } 啟動，它在 ZooKeeper 中的節點在 { $time } 建立。
why-unfenced-again = 控制器又收到 { $broker } 的心跳，在 { $time } 解除隔離。
why-session-again = { $broker } 重新連上 ZooKeeper，它的節點在 { $time } 建立。
why-recovered = { $link } 的鏈路在 { $time } 恢復。
why-recovered-node = { $node } 在 { $time } 繼續執行。
why-recovered-process = { $node } 在 { $time } 重新啟動。
why-recovered-disk = { $node } 的磁碟在 { $time } 恢復平時的速度。
why-recovered-pace = { $node } 在 { $time } 恢復平時的速度。
why-held-by = 高水位等於 ISR 中最小的 LEO。leader 目前知道的是：{ $replicas }。
why-held-member = { $replica } 的 LEO 是 { $offset }
why-unheard-of = { $replica } 已有更多，但 leader 還不知道：它只按收到的拉取請求移動高水位。
why-not-fetched-yet = { $replica } 在 ISR 中，但在 leader epoch { $epoch } 中還沒有向 { $leader } 拉取過：每個成員都拉取過之前，高水位不移動。
why-outsider-holds = { $replica } 不在 ISR 中，但在 { $time } 曾追上 { $leader }，距此不到 replica.lag.time.max.ms（{ $limit }）。它隨時可能加入，所以 leader 也要等它：就 { $leader } 所知，它的 LEO 是 { $offset }。
why-fenced-member = { $replica } 早在 { $time } 已被隔離，所以只有 leader 能把它移出 ISR，而且要等它落後達到 replica.lag.time.max.ms（{ $limit }）。
why-below-min-isr = ISR 為 { $isr }，少於 min.insync.replicas（{ $minimum }）：此時高水位不移動。
why-others-waited = { $leader } 擔任 leader 的其他 partition，寫入也在等待，因為 broker 在每個連線上一次只處理一個請求。
why-queued-behind = 對 { $partition } 的一次寫入無法提交。後面的寫入只能排隊，因為 { $leader } 在每個連線上一次只處理一個請求。
why-moved-on-with-isr = ISR 在 { $time } 變為 { $isr }，高水位隨之前進。
why-diverged = { $replica } 從 offset { $offset } 開始向 { $leader } 拉取。在 { $leader } 的日誌裡，leader epoch { $epoch } 到 { $end } 就結束了，所以 { $replica } 截斷了之後的訊息。
why-cut-at-high-watermark = { $replica } 改為跟隨 { $leader }。0.11 之前（KIP-101），follower 換了 leader 之後不會先詢問，而是直接把日誌截斷到自己的高水位 { $high-watermark }，因為還不知道後面的訊息是否已提交。
why-cut-at-high-watermark-had = { $replica } 改為跟隨 { $leader }。0.11 之前（KIP-101），follower 換了 leader 之後不會先詢問，而是直接把日誌截斷到自己的高水位 { $high-watermark }，因為還不知道後面的訊息是否已提交。而 { $leader } 的日誌一直到 { $end }，{ $replica } 必須重新複製這部分。
why-asked-epoch-end = { $replica } 成為 { $leader } 的 follower 後，向它查詢自己最後一個 leader epoch 的結束 offset，並把日誌截斷到回應給出的 { $offset }。從 0.11 到 1.1（KIP-101），回應只是一個 offset，並不說明 { $leader } 是否有那個 epoch（自 2.0 起會說明，KIP-279）。
why-asked-epoch-end-both = { $replica } 成為 { $leader } 的 follower 後，向它查詢自己最後一個 leader epoch 的結束 offset。回應給出 { $leader } 實際擁有的 epoch 及其結束 offset。{ $replica } 再查這個 epoch 在自己日誌中的結束 offset，取較小的一個，從 offset { $offset } 起截斷（KIP-101、KIP-279）。
why-beyond-leaders-end = { $replica } 向 { $leader } 拉取從 offset { $offset } 開始的訊息，但 { $leader } 的日誌到 { $end } 就結束了。所以 { $replica } 把日誌截斷到那裡。
why-heard-late = 控制器已經在 { $time } 讓 { $replica } 再次擔任 leader（leader epoch { $epoch }）。但 { $replica } 很晚才逐一收到這些選舉，先處理了較早的一次。
why-wrote-alone = offset { $offset } 及以後的訊息由 { $replica } 作為 epoch { $epoch } 的 leader 寫入；{ $leader } 接任時沒有這些訊息。
why-had-once = { $leader } 曾經有這些訊息，但在 { $time } 遺失了從 offset { $offset } 開始的全部訊息。
why-unflushed = { $replica } 確認之前不等待 flush（{ $setting } 為 { $value }），所以只在記憶體中的訊息會遺失。
why-isr-too-small = ISR 少於 min.insync.replicas 時，{ $leader } 拒絕 acks=all 的寫入：當時 ISR 為 { $isr }，而至少需要 { $minimum } 個。
why-isr-since = ISR 在 { $time } 變為 { $isr }。
why-no-leader = 從 { $time } 起，沒有副本可以當選 leader。
why-no-leader-until = 從 { $time } 到 { $end }，沒有副本可以當選 leader。
why-leader-gone = 在這段期間，控制器仍讓 { $leader } 擔任 leader。
why-leader-gone-until = 直到 { $time }，控制器一直讓 { $leader } 擔任 leader。
why-session-not-over = 執行結束時，{ $broker } 的 session 還沒有過期。連續 { $length } 沒有心跳，session 才會過期（{ $key }）。
why-not-leading = 請求發給了 { $broker }，但它不是 leader。
why-leader-moved = { $leader } 在 { $time } 當選 leader。
why-connection-lost = 與 { $broker } 的連線中斷。
why-knew-only = { $client } 只知道 { $brokers }，所以沒有執行中的 broker 可供查詢 leader。只有設定了 metadata.recovery.strategy=rebootstrap（3.8 起），用戶端才會重新連線到 bootstrap broker。
why-unanswered = { $broker } 沒有在 request.timeout.ms（{ $timeout }）內回應。
why-unanswered-in-time = { $broker } 沒有及時回應。
why-not-committed-in-time = { $leader } 已有這批訊息，在 offset { $offset }，但高水位沒有及時到達其末端；它以後仍可能被提交。
why-sequence-gap = { $leader } 沒有生產者在此之前的批次，序號因此會出現缺口；生產者改用新的 producer epoch 重新開始。
why-delivery-timeout = 無論重試進行到哪一步，{ $producer } 在 delivery.timeout.ms（{ $timeout }）之後放棄訊息。
why-expired = { $producer } 會放棄等待過久的訊息。
why-send-blocked = { $producer } 缺少 metadata 或可用的緩衝區，在 max.block.ms（{ $timeout }）之後放棄了這些訊息。
why-no-retry = { $error } 不可重試，所以 { $producer } 放棄了。
why-no-retry-setting = { $producer } 不重試：retries 為 0。
why-high-watermark-stood = 高水位從 { $time } 起停在 { $high-watermark }。
why-cut-below-position = 消費者已讀到 offset { $position }，但新 leader 的日誌到 { $end } 就結束了：它在這之後讀過的訊息已不存在。
why-out-of-range = leader 沒有這個 offset。
why-out-of-range-at = leader 沒有 offset { $offset }。
why-goes-on-at = auto.offset.reset 為 { $policy }，所以消費者從 offset { $offset } 繼續。
why-goes-on-at-start = 消費者從日誌的開頭，即 offset { $offset } 繼續；這個用戶端程式庫總是如此。
why-goes-on-where-parted = 消費者從日誌不一致之處，即 offset { $offset } 繼續（KIP-320）。auto.offset.reset 為 { $policy }，只有設為 none 才會在此停止。
why-no-reset-policy = auto.offset.reset 為 none：由應用程式決定。
why-appended-by =
    { $count ->
        [one] { $leader } 作為 epoch { $epoch } 的 leader，{ $when } 把該訊息寫入 offset { $offsets }。
       *[other] { $leader } 作為 epoch { $epoch } 的 leader，{ $when } 把這些訊息寫入 offset { $offsets }。
    }
why-deposed = 另一個 broker 已經在 { $time } 當選 leader，而 { $leader } 還不知道。
why-leader-starting = { $leader } 是 leader，但仍在啟動：控制器重新接納它之前，它不處理請求。
why-acknowledged-by = { $when } 以 acks={ $acks } 得到確認；當時 ISR 為 { $isr }。
why-acknowledged-by-leader = { $when } 只由 leader 確認，沒有等待 ISR 的其他成員（acks={ $acks }）。當時 ISR 是 { $isr }。
why-nobody-asked = acks=0 時生產者不等任何副本：訊息一送出就算已確認（{ $when }）。
why-small-isr-is-enough = acks=all 只等待 ISR，即 { $isr }，而 min.insync.replicas（{ $minimum }）不要求更多。
why-any-isr-is-enough = acks=all 只等待 ISR，即 { $isr }。0.8.2 之前，ISR 的大小沒有下限。
why-not-counted = 控制器在 { $time } 已經把 { $replica } 加入 ISR，但 { $leader } 還不知道。2.7 之前（KIP-497），leader 不計入只是提議過的成員，所以它的高水位沒有等待 { $replica }。
why-proposal-forgotten = { $leader } 沒有等待 { $replica }。它請求過控制器把 { $replica } 加入 ISR，控制器也照辦了；但 { $time } 遲到的 metadata 屬於 { $leader } 已知的 partition epoch { $epoch }，使它丟掉了這個未完成的變更。
why-at = 在 { $time }
why-from-to = 從 { $from } 到 { $to }
why-had-by = { $time } 時只有 { $replicas } 有這些訊息；{ $missing } 沒有。
why-had-by-all = { $time } 時所有副本都有這些訊息：{ $replicas }。
why-elected-without = { $leader } 在 { $time } 當選 leader（leader epoch { $epoch }），當時 LEO 是 { $end }。
why-no-elr = 沒有 ELR 時（eligible.leader.replicas.version 為 { $value }），只有 ISR 的成員可以擔任 leader，無論還有誰擁有全部已提交的訊息。
why-only-isr-members = 4.0 之前只有 ISR 成員可以當選 leader，即使其他副本擁有全部已提交的訊息。
why-cut-at = { $replica } 在 { $time } 成為 follower，依新 leader 的日誌截斷了這些訊息。
why-still-at = { $replica } 仍有這些訊息，但除非再發生故障，否則無法帶著這些訊息當選 leader。
why-diverged-copy = { $replica } 仍有這些訊息，但 leader 在同樣的 offset 上是別的訊息。如果它當選 leader，遺失的就換成那些訊息。
why-not-appended-yet = 到執行結束，其中 { $count } 筆還沒有寫入 leader 的日誌。
why-never-appended = 沒有任何日誌寫入過這些訊息。acks=0 時，{ $producer } 不等回應，訊息一送出就算已確認。
why-appended-twice = 同樣的訊息寫入了多次：{ $times }。
why-appended-once-more = offset { $offset }（{ $time }）
why-not-idempotent = { $producer } 的 enable.idempotence 為 false，所以 broker 無法辨識重複的訊息。
why-no-idempotence = 0.11 之前，broker 無法辨識 { $producer } 重複傳送的批次。
why-waited = 最慢的訊息花了 { $before } 才寫入 leader 的日誌，又過了 { $after } 才得到確認。
why-tried-again = { $producer } 重試了 { $count } 批訊息：{ $error }。
why-asked = 這是管理員發起的。
why-move-asked = 管理員在 { $time } 請求把 { $partition } 移到副本 { $replicas }。
why-log-deleted = { $replica } 被重新分配移除，所以在 { $time } 刪除了自己的日誌。
why-removed-in-elr = 被移除的副本沒有任何訊息，但 Kafka 仍把 { $replicas } 留在有資格當選 leader 的副本（ELR）中。
why-minimum-raised = 管理員在 { $time } 把 min.insync.replicas 提高到 { $minimum }。
why-minimum-lowered = min.insync.replicas 在 { $time } 降到了 { $minimum }，但這本身不會提交任何訊息：已在等待的訊息要等 leader 收到下一次寫入，例如一次重試。
why-elr-cleared = 管理員設定了 min.insync.replicas。這一定會清空 ELR，因為 ELR 成員可能缺少此後提交的訊息。
why-old-minimum = { $leader } 提交這些訊息時，用的仍是原本的最小值。
why-reassignment-complete = { $replicas } 已在 ISR 中，重新分配完成。
why-refused-because = 控制器的狀態比提議更新，或某個成員不能加入（{ $error }）。
why-accepted-with-new-leader = 這不是故障：控制器接受了這個 ISR，完成了重新分配，並選舉了另一個 leader。
why-newer-in-zookeeper = 2.7 之前，leader 自己把 ISR 寫入 ZooKeeper。那裡的狀態比 { $leader } 已知的更新，因此寫入失敗。
why-election-follows = 控制器先把 leader 移出 ISR，剩下 { $isr }。選舉下一個 leader 是第二步。
why-too-few-for-acks = acks={ $acks } 要等待 { $acks } 個副本，但 ISR 是 { $isr }。
why-ahead-of-leader = { $replica } 的日誌比它的 leader（{ $leader }）更長。在 0.8.2 至 2.0.0 中，除非 unclean.leader.election.enable 為 true，這樣的 follower 會自行停止而不截斷。
why-needs-log-dir = 缺少發生故障的日誌目錄，{ $broker } 無法執行。
why-disk-full = { $broker } 的磁碟已滿，日誌目錄因此故障。資料仍在磁碟上。
why-disk-used-up = { $broker } 的日誌寫滿了磁碟（disk.size），日誌目錄因此故障。資料仍在磁碟上。
why-logs-recovered = { $broker } 沒有正常關閉，必須先恢復 { $size } 日誌。
why-throttled = { $rate }/s 的限流拖慢了 { $broker }。
why-difference-unnoticed = 0.11（KIP-101）之前，follower 只按 offset 截斷日誌，因此不會發現 leader 在相同位置有不同的訊息。
why-difference-unnoticed-by-epochs = follower 按 leader epoch 截斷日誌，而 leader epoch 沒有反映出這處差異（KIP-101、KIP-279）。
why-unread = 消費者停在 offset { $position }，而高水位已到 { $high-watermark }。
why-position-kept = 消費者從 offset { $position } 繼續讀取，沒有讀到新 leader 在此之前寫入的訊息。
why-retention = { $time } 時，保留策略刪除了 offset { $start } 之前的訊息：{ $key } 為 { $value }。
why-behind-log-start = { $replica } 的 LEO 為 { $own-end }，而 { $leader } 的日誌從 offset { $start } 才開始。所以 { $replica } 刪除了自己的日誌，從那裡重新開始。
why-started-anew = { $node } 不屬於消費者群組，沒有保留位置，所以從 offset { $offset } 重新開始。
why-died-with-producer = { $node } 當時仍在等待回應。緩衝區中的訊息已不存在；已送出的訊息可能在日誌中。

## Explanations: facts: who did what

why-ev-appended = { $node } 向 { $partition } 寫入 { $count } 筆訊息；LEO { $end }
why-ev-replicated = { $node } 複製 { $partition } 的 { $count } 筆訊息；LEO { $end }
why-ev-high-watermark = { $node } 將 { $partition } 的高水位設為 { $offset }
why-ev-truncated = { $node } 將 { $partition } 的日誌截斷到 offset { $offset }，刪除 { $count } 筆訊息
why-ev-log-loaded = { $node } 載入 { $partition } 的日誌，LEO 是 { $end }
why-ev-became-leader = { $node } 成為 { $partition } 的 leader，leader epoch { $epoch } 從 offset { $offset } 開始
why-ev-became-follower = { $node } 成為 { $partition } 的 follower，leader 是 { $leader }（leader epoch { $epoch }）
why-ev-became-orphan = { $node } 的 { $partition } 沒有可跟隨的 leader（leader epoch { $epoch }）
why-ev-isr-shrink = { $node } 請求將 { $replica } 移出 { $partition } 的 ISR：自 { $time } 起未追上
why-ev-isr-expand = { $node } 請求將 { $replica } 加入 { $partition } 的 ISR：已追上
why-ev-isr-forgotten = { $node } 丟掉了把 { $replica } 加入 { $partition } 的 ISR 的請求，因為 partition epoch { $epoch } 的 metadata 遲到了
why-ev-isr-refused = { $node } 為 { $partition } 提議的 ISR 被拒絕：{ $error }
why-ev-fetched = { $node } 由拉取請求得知 { $replica } 已有 { $partition } 在 offset { $offset } 之前的全部訊息
why-ev-append-unconfirmed = { $node } 已把一批訊息寫入 { $partition } 的 offset { $offset }，卻回應 { $error }
why-ev-fetch-failed = { $node } 無法從 { $leader } 拉取 { $partition }：{ $error }
why-ev-diverged = { $node } 發現 { $partition } 的日誌不一致：在 leader 的日誌裡，epoch { $epoch } 到 { $end } 就結束了
why-ev-broker-registered = 控制器註冊 { $node }
why-ev-registration-refused = { $node } 的註冊被拒絕：{ $error }
why-ev-broker-fenced = { $node } 被隔離（fenced）
why-ev-broker-unfenced = { $node } 解除隔離
why-ev-in-controlled-shutdown = 控制器開始正常關閉 { $node }
why-ev-session-expired = { $node } 的 session 逾時：最後一次續期在 { $time }
why-ev-config-changed = { $subject } 被修改
why-ev-admin-done = 管理員的請求已完成
why-ev-admin-refused = 管理員的請求被拒絕：{ $error }
why-ev-broker-running = { $node } 已啟動，開始接受請求
why-ev-shutdown-started = { $node } 向控制器請求正常關閉
why-ev-broker-stopped = { $node } 已正常關閉
why-ev-stopped-itself = { $broker } 已自行停止
why-ev-session-created = { $node } 與 ZooKeeper 建立 session
why-ev-session-closed = { $node } 關閉 session
why-ev-session-lost = { $node } 得知其 session 已過期
why-ev-node-created = { $node } 在 ZooKeeper 中的節點已建立
why-ev-node-deleted = { $node } 的 session 已結束，它在 ZooKeeper 中的節點隨之刪除
why-ev-controller-elected = { $node } 成為控制器，epoch { $epoch }
why-ev-controller-gone = { $node } 不再是控制器：其 session 已結束
# $node, $epoch
why-ev-controller-election = { $node } 參選活躍控制器，epoch { $epoch }
# $node, $epoch
why-ev-controller-active = { $node } 成為活躍控制器，epoch { $epoch }
why-ev-controller-inactive = { $node } 不再是活躍控制器
# $node, $count
why-ev-metadata-truncated = { $node } 刪除 { $count } 個從未提交的 metadata 變更
why-ev-control-refused = { $node } 拒絕 { $epoch } 上的控制器的請求：{ $error }
why-ev-produced = { $node } 收到 { $count } 筆要寫入 { $partition } 的訊息
why-ev-sent = { $node } 向 { $partition } 傳送一批訊息（第 { $attempt } 次）
why-ev-acknowledged = { $node }：{ $partition } 確認 { $count } 筆訊息（acks={ $acks }）
why-ev-retried = { $node } 將重試寫入 { $partition } 的一批訊息：{ $error }
why-ev-refused = { $node } 放棄寫入 { $partition } 的 { $count } 筆訊息：{ $error }
why-ev-producer-epoch = { $node } 改用 producer epoch { $epoch }
why-ev-produce-refused = { $node } 拒絕 { $producer } 寫入 { $partition } 的一批訊息：{ $error }
why-ev-duplicate-dropped = { $node } 辨識出 { $producer } 的重複批次：它已在 { $partition } 的 offset { $offset }
why-ev-consumed = { $node } 讀取 { $partition } 的 { $count } 筆訊息，到 offset { $offset }
why-ev-position-reset = { $node } 將其在 { $partition } 的位置設為 { $offset }
why-ev-offset-refused = { $node } 無法得到讀取 { $partition } 的 offset：{ $error }
why-ev-consumer-failed = { $node } 停止讀取 { $partition }：{ $error }
why-ev-disconnected = { $node } 與 { $peer } 的連線中斷
why-ev-request-timed-out = { $node } 發給 { $peer } 的請求逾時
why-ev-worked = { $node } 用 { $length } 處理{ $work }
why-ev-worked-later = { $node } 用 { $length } 處理{ $work }，此前它等了 { $waited } 才有空閒的處理執行緒
why-work-produce = 一個寫入請求
why-work-follower-fetch = 一個 follower 的拉取請求
why-work-consumer-fetch = 一個消費者的拉取請求
why-work-other = 一個請求
why-work-replication = 拉取到的訊息
why-work-metadata = 新的 metadata
why-ev-process-down = { $node } 離線
why-ev-process-up = { $node } 的 process 啟動
why-ev-log-start-moved = { $node } 刪除 { $partition } 的 { $count } 筆舊訊息；日誌現在從 offset { $offset } 開始
why-ev-coordinator-loaded = { $node } 讀取 { $partition }，成為其中消費者群組的協調器
why-ev-coordinator-resigned = { $node } 不再是 { $partition } 中消費者群組的協調器
why-ev-offset-loaded = { $node } 讀到消費者群組 { $group } 在 { $partition } 的已提交 offset 為 { $offset }
why-ev-offset-committed = 消費者群組 { $group } 提交了 { $partition } 的 offset { $offset }
why-ev-commit-acknowledged = { $node } 確認消費者群組的一次 offset 提交，它存放在 { $partition }
why-ev-member-joined = { $node } 加入消費者群組 { $group }
why-ev-member-left = { $node } 退出消費者群組 { $group }
why-ev-member-silent = { $node } 因 session 逾時被移出消費者群組 { $group }
why-ev-member-late = { $node } 未及時參與再平衡，被移出消費者群組 { $group }
why-ev-rebalance-started = 消費者群組 { $group } 開始再平衡
why-ev-rebalance-completed = 消費者群組 { $group } 完成再平衡（第 { $generation } 代，{ $members } 個成員）
why-ev-group-empty = 消費者群組 { $group } 沒有成員了
why-ev-coordinator-reached = { $node } 連上了協調器 { $broker }
why-ev-coordinator-lost = { $node } 沒有可用的協調器：{ $error }
why-ev-assigned = { $node } 分到 { $partition }
why-ev-revoked = { $node } 交出 { $partition }
why-ev-partition-lost = { $node } 發現 { $partition } 已不歸自己
why-ev-no-offset = { $node } 得知消費者群組在 { $partition } 沒有已提交 offset
why-ev-offset-fetched = { $node } 得知消費者群組在 { $partition } 的已提交 offset：{ $offset }，帶有 leader epoch
why-ev-offset-fetched-bare = { $node } 得知消費者群組在 { $partition } 的已提交 offset：{ $offset }，沒有可核對的 leader epoch
why-ev-resumed = { $node } 從消費者群組已提交的 offset { $offset } 繼續讀取 { $partition }
why-ev-processed = { $node } 已將 { $partition } 處理到 offset { $offset }
why-ev-commit-failed = { $node } 提交 offset 失敗：{ $error }
why-ev-poll-timed-out = { $node } 超過 max.poll.interval.ms 未呼叫 poll，退出消費者群組
why-ev-power-lost = { $node } 遺失 { $partition } 的 { $count } 筆未寫入磁碟的訊息
why-ev-log-lost = { $node } 隨磁碟遺失 { $partition } 的日誌，共 { $count } 筆訊息
why-ev-replica-deleted = { $node } 刪除 { $partition } 的副本
why-ev-replica-offline = { $node } 無法再使用 { $partition } 的日誌
why-ev-throttled = { $node } 複製 { $partition } 時受到 { $rate }/s 的限流
why-ev-recovery = { $node } 開始恢復 { $size } 日誌
why-ev-disk-full = { $node } 的 { $dir } 沒有剩餘空間
why-ev-log-dir-failed = { $node } 發現日誌目錄 { $dir } 發生故障
why-ev-log-dir-offline = 控制器得知 { $node } 的日誌目錄 { $dir } 發生故障
why-ev-halted = { $node } 停止：沒有這個故障的日誌目錄，它無法執行

## Explanations: partition changes

why-ch-created = { $partition } 已建立：leader { $leader }，ISR { $isr }
why-ch-leader = { $partition }：{ $leader } 當選 leader，leader epoch { $epoch }
why-ch-no-leader = { $partition } 沒有 leader，leader epoch { $epoch }
why-ch-isr = ISR { $before } → { $after }
why-ch-elr = ELR { $before } → { $after }
why-ch-replicas = 副本 { $before } → { $after }
why-ch-recovered = leader 已恢復
why-ch-unclean = unclean 選舉：可能遺失訊息
why-ch-other = { $partition }：leader epoch { $epoch }，partition epoch { $partition-epoch }
why-ch-subject = { $partition }：{ $changes }
why-cause-gone = { $broker } 在 ZooKeeper 中的節點消失了
why-cause-back = { $broker } 回到了 ZooKeeper
why-cause-fenced = { $broker } 被隔離
why-cause-stopped = { $broker } 已停止
why-cause-unfenced = { $broker } 解除隔離
why-cause-registered = { $broker } 在非正常關閉後重新註冊
why-cause-shutdown = { $broker } 正在關閉
why-cause-shrink = leader 移出了落後的 follower
why-cause-expand = leader 加入了已追上的 follower
why-cause-recovered = leader 已恢復
why-cause-election = leader 選舉
why-cause-reassignment = partition 重新分配
why-cause-config = 設定被修改
why-cause-directory = 日誌目錄已分配
why-cause-log-dir = { $broker } 的一個日誌目錄發生故障

## Explanations: what the script makes happen

why-act-crash = { $node } 崩潰（kill -9）
why-act-power-loss = { $node } 斷電
why-act-stop = { $node } 開始關閉
why-act-start = { $node } 啟動
why-act-restart = { $node } 重新啟動
why-act-pause = { $node } 暫停（SIGSTOP）
why-act-resume = { $node } 繼續執行（SIGCONT）
why-act-commit = { $node } 提交 offset
why-act-begin-transaction = { $node } 開始一個交易
why-act-commit-transaction = { $node } 提交交易
why-act-abort-transaction = { $node } 中止交易
why-act-wipe = { $node } 換上空磁碟
why-act-delete-shutdown-file = { $node } 遺失 clean-shutdown 檔案
why-act-lose-tail = { $node } 遺失一個日誌的末尾
why-act-fail-log-dir = { $node } 的日誌目錄 { $dir } 的磁碟發生故障
why-act-replace-log-dir = { $node } 的日誌目錄 { $dir } 換上空磁碟
why-act-fill-disk = 其他檔案佔滿 { $node } 的磁碟
why-act-free-disk = { $node } 的磁碟又有了空間
why-act-throttle = { $partition } 的遷移被限流到 { $rate }/s
why-act-cut = { $link } 的鏈路被切斷
why-act-heal = { $link } 的鏈路恢復
why-act-heal-all = 所有鏈路恢復
why-act-slow = { $link } 的鏈路延遲變為 { $latency }
why-act-slow-disk = { $node } 的磁碟現在每次寫入要 { $latency }
why-act-usual-disk = { $node } 的磁碟恢復平時的速度
why-act-slow-broker = { $node } 的處理時間現在是平時的 { $factor } 倍
why-act-usual-pace = { $node } 恢復平時的速度
why-act-elect-preferred = 管理員請求首選 leader 選舉：{ $partitions }
why-act-elect-unclean = 管理員請求 unclean 選舉：{ $partitions }
why-act-set = { $target }：{ $setting } 設為 { $value }
why-act-unset = { $target }：{ $setting } 恢復預設值
why-act-cluster = 叢集
why-act-produce = { $producer } 收到指令傳送 { $count } 筆訊息
why-act-rate = { $producer } 改為每 { $interval } 傳送一筆訊息
why-act-rate-stop = { $producer } 停止傳送
why-act-consume = { $consumer } 繼續讀取
why-act-consume-stop = { $consumer } 停止讀取
why-act-reassign = 管理員將 { $partition } 移到副本 { $replicas }
why-act-reassign-cancel = 管理員取消移動 { $partition }
why-act-create-topic = 管理員建立 topic { $topic }
why-act-ignored = 無效：{ $action }
why-act-start-waits = { $node } 停止後會立即重新啟動
why-act-everything = 所有 partition

## Explanations: the reason in one sentence

gist-so = { $cause }，所以 { $effect }
gist-and-so = { $first }，{ $second }
gist-besides = { $faults }，這本來也足以導致同樣的結果
gist-since = 從 { $time } 起，{ $effect }
gist-from-to = 從 { $time } 到 { $end }，{ $effect }
gist-it = 它
gist-they = 它們
gist-only-had-when =
    { $count ->
        [one] 只有 { $replicas } 有這筆訊息，而 { $faults }
       *[other] 只有 { $replicas } 有這些訊息，而 { $faults }
    }
gist-only-had =
    { $count ->
        [one] 只有 { $replicas } 有這筆訊息，而 { $faults }
       *[other] 只有 { $replicas } 有這些訊息，而 { $faults }
    }
gist-then-unclean = { $sentence }；接著的 unclean 選舉讓 { $leader } 當選 leader
gist-led-without =
    { $count ->
        [one] { $leader } 在 { $time } 當選 leader 時沒有這筆訊息
       *[other] { $leader } 在 { $time } 當選 leader 時沒有這些訊息
    }
gist-led-unclean =
    { $count ->
        [one] unclean 選舉在 { $time } 讓沒有這筆訊息的 { $leader } 當選 leader
       *[other] unclean 選舉在 { $time } 讓沒有這些訊息的 { $leader } 當選 leader
    }
gist-not-waited-for =
    { $count ->
        [one] { $leader } 沒有等 { $replica } 就確認了這筆訊息，接著 { $replica } 當選 leader
       *[other] { $leader } 沒有等 { $replica } 就確認了這些訊息，接著 { $replica } 當選 leader
    }
gist-joined-without =
    { $count ->
        [one] { $replica } 在 { $time } 加入 ISR 時沒有這筆訊息，接著當選 leader
       *[other] { $replica } 在 { $time } 加入 ISR 時沒有這些訊息，接著當選 leader
    }
gist-truncated-first =
    { $count ->
        [one] { $replica } 在 { $time } 截斷了這筆訊息，接著當選 leader
       *[other] { $replica } 在 { $time } 截斷了這些訊息，接著當選 leader
    }
gist-deposed = { $leader } 還不知道另一個 broker 已經在 { $time } 當選 leader
gist-never-written =
    { $count ->
        [one] acks=0 時，生產者沒有發現這筆訊息從未寫入
       *[other] acks=0 時，生產者沒有發現這些訊息從未寫入
    }
gist-unflushed =
    { $count ->
        [one] 這筆訊息還沒有 flush 到磁碟
       *[other] 這些訊息還沒有 flush 到磁碟
    }
gist-leader-unflushed = 在 { $time } 當選 leader 的 { $leader } 當時還沒有把訊息 flush 到磁碟
gist-too-few = 只有 { $replicas } 是同步副本，而 min.insync.replicas 是 { $minimum }
gist-too-few-in = { $partition } 只有 { $replicas } 是同步副本，而 min.insync.replicas 是 { $minimum }
gist-none-in-sync = 沒有任何同步副本
gist-no-leader = { $partition } 從 { $time } 起沒有可用的 leader
gist-no-leader-until = { $partition } 從 { $time } 到 { $end } 沒有可用的 leader
gist-too-few-for-acks = 只有 { $replicas } 已同步，而 acks={ $acks } 要等待 { $acks } 個副本
gist-depends-on-election = 如果下一個 leader 是 { $holders }，訊息會保留；如果是 { $lacking }，訊息可能遺失
gist-depends-on-operator = 只有管理員在 { $lacking } 成為 leader 之前讓未同步的 { $holders } 當選，訊息才會保留
gist-depends-on-delivery = 訊息還在路上，到不了 leader 就會遺失
gist-no-controller = 無法選舉 leader，也無法變更 ISR
gist-no-majority = 控制器不足多數（{ $all } 個中剩 { $count } 個），無法選舉 leader，也無法變更 ISR
gist-no-active-controller = 沒有控制器獲得多數，無法選舉 leader，也無法變更 ISR
gist-cut-off = { $client } 無法連上 leader
gist-unanswered = 生產者等待 { $broker } 的回應等了 { $timeout }（request.timeout.ms）
gist-fetch-unanswered = 消費者等待 { $broker } 的回應等了 { $timeout }（它的 request.timeout.ms）
gist-waited-for-response = 生產者等待 { $broker } 的回應 { $timeout }
gist-leader-gone = 直到執行結束都沒有可用的 leader
gist-leader-gone-until = 直到 { $time } 都沒有可用的 leader
gist-waited-for = 要等 { $replicas } 追上或離開 ISR，訊息才能提交
gist-leader-moved = { $leader } 在 { $time } 當選 leader
gist-first-eligible = 下一個有資格當選的副本是 { $leader }
gist-nobody-in-sync = 沒有剩下任何同步副本
gist-only-out-of-sync = 沒有剩下任何同步副本：{ $replicas } 在執行，但未同步
gist-fell-behind = { $replicas } 超過 { $limit } 沒有追上 leader（replica.lag.time.max.ms）
gist-caught-up = { $replicas } 現在已經追上 leader
gist-caught-up-since-start = { $replica } 在 { $time } 啟動，現在已經追上 leader
gist-too-far-behind = { $replica } 比 leader 落後 { $count } 筆訊息，而 replica.lag.max.messages 是 { $limit }
gist-last-known-leader = 沒有剩下任何同步副本，而 { $leader } 是最後已知的 leader
gist-silent = { $broker } 的最後一次心跳在 { $time }，{ $length } 後 session 過期
gist-old-session = { $broker } 先前的 session 還沒有過期
gist-truncates-to-high-watermark = 在 Kafka 0.11 之前，follower 換了 leader 之後會把日誌截斷到自己的高水位
gist-below-position = 新 leader 的日誌到 offset { $end } 就結束了，低於消費者的位置（{ $position }）
gist-sent-again = { $producer } 又送出了一次
gist-sent-again-unnoticed = { $producer } 又送出了一次，而沒有冪等時 broker 無法辨識重複的訊息
gist-acknowledged-unasked = 當時的 leader 是 { $leader }。acks=0 時，生產者不等待回應。
gist-acknowledged-alone =
    { $count ->
        [one] 當時的 leader 是 { $leader }。acks=1 時，它不等待 follower，就確認了這筆訊息。
       *[other] 當時的 leader 是 { $leader }。acks=1 時，它不等待 follower，就確認了這些訊息。
    }
gist-acknowledged-by-isr = 當時的 leader 是 { $leader }。acks=all 時，它只等待 ISR，而 ISR 為 { $isr }。

## Causes that trials have confirmed

cause-from-to = { $time } 至 { $end }：{ $cause }
cause-around = { $time } 前後：{ $cause }
cause-some-records = 其中 { $count } 筆：{ $cause }
cause-rest = 其餘部分還需要另外 { $count } 個故障{ $lines }。
cause-in-brackets = （{ $lines }）
cause-lines = 第 { $lines } 行
cause-either = 兩者之一即已足夠：{ $first }，或者 { $second }。
cause-any = 以下任何一項即已足夠：{ $ways }。
cause-request = 管理員在 { $time } 執行了 `{ $action }`
cause-action = 腳本在 { $time } 執行了 `{ $action }`
cause-setting = { $setting } 是原因之一：改為 { $value } 就不會發生。
cause-setting-partly = { $setting } 是原因之一：改為 { $value } 會減輕。
cause-values = { $first } 或 { $second }
cause-session = { $setting } 是原因之一：成員失聯後，消費者群組要等這麼久。
cause-links = 腳本中的 `link` 行是原因之一：去掉這些鏈路的設定就不會發生。
cause-links-partly = 腳本中的 `link` 行是原因之一：去掉這些鏈路的設定會減輕。
cause-too-slow = 消費者群組 { $group } 每秒最多處理 { $capacity } 筆訊息，而每秒寫入 { $rate } 筆。
cause-no-fault = 沒有腳本中的故障，這也會發生。
cause-out-of-sync = { $replicas } 在執行，但不能成為 leader：ISR 為 { $isr }。
cause-chance = 這取決於偶然：{ $seeds } 個種子中有 { $count } 個會發生。
cause-chance-amount = 數量取決於偶然：{ $seeds } 個種子的結果在 { $least } 到 { $most } 之間。
cause-untried = 原因可能不完整：執行太長，有 { $count } 個故障未能逐一去掉重試{ $lines }。
cause-unproved = 原因可能不完整：執行太長，未能試驗僅憑這些故障是否足夠。
cause-settings-untried = 執行太長，未能試驗其他設定和種子。
cause-pending = 正在逐一去掉故障重新執行，以找出原因…
cause-writes-resumed = 寫入在 { $time } 恢復。
cause-ended = 這在 { $time } 結束。
cause-lasts = 這一直持續到執行結束。
cause-same = 它由同樣的故障造成。
cause-tried = 提到的每個故障，都透過去掉它重新執行腳本驗證過。
cause-bystanders = 去掉 { $lines }，損害也不會減少。
cause-see-all = 要查看所有事件，執行：{ $command }
cause-mark-needed = 原因
cause-mark-either = 可互相替代的原因
cause-mark-bystander = 無關
cause-restart-unfinished = 執行結束時，滾動重啟仍未完成
cause-move-unfinished = 執行結束時，{ $partitions } 的重新分配仍未完成
cause-under-replicated = 執行結束時，{ $partition } 有副本不在 ISR 中
cause-never-catches-up = { $clause }：在這樣的負載和 { $rate }/s 的限流下，broker { $broker } 永遠追不上。它落後 { $count } 筆，而且越來越多
cause-still-throttled = { $clause }：{ $rate }/s 的限流拖慢了 broker { $broker }。它落後 { $count } 筆
cause-disks-full = 磁碟寫滿：{ $places }
cause-on-broker-at = broker { $broker }（{ $time }）
cause-no-effect = { $time } 的 `{ $action }` 沒有效果
cause-no-effect-running = { $clause }，因為該 broker 仍在執行
cause-no-effect-more = { $clause }；另有 { $count } 個操作也沒有效果
cause-follower-reads = Highwater 不模擬 { $library } 自己從 follower 讀取的邏輯，而是採用 Java 用戶端的規則。
cause-without-threads = 在緩慢的 broker 上，這可能決定哪些請求要等待

## Advice: what would have prevented a loss, and at what price

advice-lost = { $subject } 有 { $count } 筆已確認的訊息遺失。
advice-at-risk = { $subject } 有 { $count } 筆已確認的訊息有遺失風險。
advice-duplicated = 日誌中有 { $subject } 的 { $count } 筆重複訊息。
advice-failed = { $subject } 有 { $count } 筆訊息被拒絕、逾時或沒有回應。
advice-waited = { $producer } 的寫入最長等待了 { $length }。
advice-stopped = { $producer } 的寫入中斷了 { $length }。
advice-unread = 消費者 { $name } 有 { $length } 讀不到等著的訊息。
advice-leaderless = { $partition } 有 { $length } 沒有可用的 leader。
advice-more-partitions = 同樣的建議適用於另外 { $count } 個 partition。
advice-of-producer = 生產者 { $producer } 設定 { $setting }
advice-of-producers = 生產者 { $producers } 都設定 { $setting }
advice-of-idempotence = 生產者 { $producer } 設定 { $setting }（它要求 acks=all）
advice-of-topic = topic { $topic } 設定 { $setting }
advice-of-consumer = 消費者 { $name } 使用 { $setting }
advice-of-cluster = 設定 { $setting }
advice-no-elect-unclean = 管理員不發起 unclean leader 選舉
advice-restart-in-sync = 上一個 broker 恢復同步後，再重新啟動下一個
advice-three-controllers = 使用三個控制器
advice-five-controllers = 使用五個控制器
advice-another-broker = 增加一個 broker，讓 { $topic } 有 { $factor } 個副本
advice-spread = 把 { $topic } 的副本放到不同的機架
advice-own-rack = 把同時發生故障的 broker { $ids } 單獨放進一個機架，並把 { $topic } 的副本分散到各機架
advice-another-rack = 在新的機架增加一個 broker，並把 { $topic } 的副本分散到各機架
advice-reassign = 移除 broker { $ids } 時重新分配其副本
advice-both = { $first }，同時 { $second }
advice-helps = 有效：{ $change }，問題不再發生。
advice-partly-records = 部分有效：{ $change }，仍有 { $count } 筆訊息。
advice-partly-time = 部分有效：{ $change }，仍有 { $length }。
advice-no-use = 單獨使用幾乎無效：{ $change }。
advice-cut-short = 執行時間過長，效果未知：{ $change }。
advice-no-single = 嘗試了 { $count } 項變更，沒有一項能單獨避免。
advice-no-pair = 嘗試過的兩兩組合也不能避免。
advice-nothing-to-try = Highwater 沒有可以嘗試的變更。
advice-incomplete = 組合太多，沒有全部嘗試。
advice-at-no-price = 這次執行中沒有代價。
advice-weaker = 持久性變弱：之後的故障可能導致訊息遺失。
advice-copies-cost = 每筆訊息多存一份，會占用更多磁碟和網路。
advice-machines-cost = 需要更多機器。
advice-timing = 是否有效取決於故障持續多久。
advice-session-cost = 較短的暫停也會被當作故障，使 broker 被隔離。
advice-member-session-cost = 成員較短的暫停也會觸發再平衡。
advice-lag-cost = 較短的延遲也會使 follower 被移出 ISR。
advice-request-cost = 只是較慢的請求也會因此逾時。
advice-retention-cost = 日誌會占用更多磁碟空間，lag 也可能不斷增長而無人察覺。
advice-patience-cost = 應用程式會更晚得知失敗。
advice-upgrade = Kafka { $release }
advice-upgrade-cost = 需要升級 broker 和用戶端，預設值也會隨之改變。
advice-third-site = 把控制器 { $controller } 移到第三個站點
advice-third-site-cost = 需要在第三個站點有一台機器。
advice-orderly-restart = 逐一正常停止 broker，等它回到 ISR 後再處理下一個
advice-orderly-restart-cost = 只適用於計畫內的重啟，而且耗時更長。
advice-stop-isolated = 在 { $time } 終止連不上控制器的 broker { $broker }
advice-elect-by-hand = 在 { $time } 手動進行 unclean 選舉
advice-operator-cost = 需要有人及時發現故障並處理。
advice-keep-up = 讓消費者跟上寫入：消費者群組 { $group } 使用 { $setting }
advice-keep-up-cost = 需要更快的處理，或者更多成員和 partition。
advice-throttled = 執行結束時，被限流的副本共落後 { $count } 筆。
advice-make-room = 在 { $time } 為 broker { $broker } 騰出空間並重新啟動
advice-let-recover = 不在 broker 恢復期間終止它
advice-let-recover-cost = 存活探針在啟動時需要等得更久。
advice-larger-disks-cost = 如果保留策略不能及時騰出空間，磁碟只是晚些寫滿。
advice-deletion-cost = 較早的訊息無論是否讀過都會被刪除。
advice-threads-cost = 磁碟的速度必須跟得上所有執行緒。
advice-segments-cost = broker 開啟的檔案會更多，flush 也更頻繁。
advice-throttle-cost = 複製會佔用更多網路和磁碟，留給用戶端的更少。
advice-exactly-once = 輸出和 offset 使用同一個交易：transactional.id 和 commit=transaction
advice-exactly-once-cost = 輸出的讀取方需要 read_committed，並且要等待每次提交。
advice-transaction-timeout-cost = 耗時更長的交易會被中止。
advice-in-flight-cost = 每個批次都要等上一個批次的回應。
advice-by-chance = 只對部分種子有效：{ $change }。
advice-here-only = 本次執行中可避免，換用其他種子則只能減輕：{ $change }。
advice-worse = 弊大於利：{ $change }。
advice-none-helps = 試過的改動都沒有幫助。
advice-see-all = 要查看試過的所有改動，執行：{ $command }
advice-needs-all = 但這樣只要有一個 broker 離線，acks=all 的寫入就會停止。
advice-disks-cost = 在真正的磁碟上，每筆訊息都要等待 flush；這裡 flush 不花時間。
advice-price = 代價：{ $prices }。
advice-price-failed = 多 { $count } 筆訊息被拒絕、逾時或沒有回應
advice-price-lost = 多遺失 { $count } 筆已確認的訊息
advice-price-duplicated = 多 { $count } 筆重複訊息
advice-price-leaderless = 沒有可用 leader 的時間多 { $length }
advice-price-stalled = acks=all 寫入停滯的時間多 { $length }
advice-price-of-all = { $price }（所有 partition 合計）
advice-price-latency = 確認延遲的中位數由 { $before } 變成 { $after }
advice-separator = ；
advice-safe = 用此設定重新尋找：嘗試了 { $count } 種故障時序（最多 { $faults }），沒有發現問題。
advice-not-safe = 還不夠：其他故障仍會遺失訊息，嘗試 { $count } 種故障時序（最多 { $faults }）後發現。
advice-none-safe = 這些變更都不能防止找到的所有遺失。
advice-nothing = 沒有需要避免的問題：沒有訊息遺失、重複或被拒絕，用戶端和 leader 的中斷都不超過 1 s。
advice-effect = { $changes } 時，{ $effects }。
advice-effect-change = 採用這項修改
advice-effect-also = 、
advice-effect-and = ，
advice-effect-lost = 遺失的訊息從 { $before } 筆變為 { $after } 筆
advice-effect-refused = 被拒絕的訊息從 { $before } 筆變為 { $after } 筆
advice-effect-timed-out = 逾時的訊息從 { $before } 筆變為 { $after } 筆
advice-effect-pending = 等待回應的訊息從 { $before } 筆變為 { $after } 筆
advice-effect-duplicated = 重複的訊息從 { $before } 筆變為 { $after } 筆
advice-effect-waited = 寫入的等待時間從 { $before } 變為 { $after }
advice-effect-unread = 讀取的中斷時間從 { $before } 變為 { $after }
advice-effect-at-risk = 有遺失風險的訊息從 { $before } 筆變為 { $after } 筆
advice-effect-leaderless = 沒有可用 leader 的時間從 { $before } 變為 { $after }
advice-list = ，
advice-skipped = 消費者群組 { $group } 跳過了 { $count } 筆訊息。
advice-reordered = { $subject } 有 { $count } 筆訊息在日誌中排在更晚的訊息之後。
advice-misdecided = { $subject } 有 { $count } 筆訊息懸置在交易中，或未經提交就可見。
advice-unwritten = 消費者群組 { $group } 的輸出缺少 { $count } 筆已處理的輸入。
advice-written-again = 消費者群組 { $group } 有 { $count } 筆輸入在輸出中出現不只一次。
advice-repeated = 消費者群組 { $group } 重複處理了 { $count } 筆訊息。
advice-idle = 消費者群組 { $group } 消費停滯 { $length }，訊息堆積。
advice-commits-stuck = 消費者群組 { $group } 的提交都沒有成功，共 { $length }。
advice-of-group = 消費者群組 { $group } 的成員使用 { $setting }
advice-offsets-replicas = 讓 __consumer_offsets 有 { $factor } 個副本（offsets.topic.replication.factor；topic 已存在時要重新分配）
advice-price-skipped = 多跳過 { $count } 筆訊息
advice-price-repeated = 多重複處理 { $count } 筆訊息
advice-price-idle = 消費停滯的時間多 { $length }
advice-effect-skipped = 跳過的訊息從 { $before } 筆變為 { $after } 筆
advice-effect-reordered = 亂序的訊息從 { $before } 筆變為 { $after } 筆
advice-effect-misdecided = 懸置或誤提交的訊息從 { $before } 筆變為 { $after } 筆
advice-effect-unwritten = 輸出中缺少的輸入從 { $before } 筆變為 { $after } 筆
advice-effect-written-again = 重複寫入的輸入從 { $before } 筆變為 { $after } 筆
advice-effect-repeated = 重複處理的訊息從 { $before } 筆變為 { $after } 筆
advice-effect-commits-stuck = 已提交 offset 停滯的時間從 { $before } 變為 { $after }
advice-still-skips = 還不夠：其他故障仍會讓消費者群組跳過訊息，在 { $schedules } 種故障時序（最多 { $faults }）之後發現。
advice-also = 此外：{ $changes }。
advice-result = 採用 { $change } 後：{ $changes }。
advice-leave-out = 不執行 `{ $line }`
advice-stop-blocking = 在 { $time } 關閉 broker { $broker }，讓它離開 ISR
advice-behind = 消費者群組 { $group } 積壓了 { $count } 筆訊息。
advice-aborted = { $subject } 有 { $count } 筆已確認的訊息被中止。
advice-commit-cost = 這相當於 enable.auto.commit=false，並在每次 poll 的訊息處理完後同步提交。恰好在提交前崩潰，仍會重複處理訊息。
advice-batch-cost = 更大的批次占用更多記憶體。
advice-open-cost = 生產者出故障時，read_committed 會被擋住這麼久。
advice-lower-bound-cost = 這項修改同時調低 group.consumer.min.session.timeout.ms。成員較短的暫停也會引發再平衡。
advice-own-id-cost = 這隻適用於做不同工作的生產者：它們不再互相隔離。
advice-leave-out-cost = 這項操作原本的目的也就沒有達成。
advice-interval-cost = 恰好在提交前崩潰，仍會重複處理訊息。

## Search for schedules that lose data

search-nothing = 沒有發現訊息遺失，Kafka 的保證也都成立：嘗試了 { $count } 種故障時序（最多 { $faults }）。這不是證明：其他時序仍可能遺失訊息。
search-crashes = { $count } 次崩潰
search-power-losses = { $count } 次斷電
search-restarts = { $count } 次重新啟動
search-pauses = { $count } 次暫停
search-cuts = { $count } 次鏈路中斷
search-slow-links = { $count } 次鏈路變慢
search-slow-disks = { $count } 次磁碟變慢
search-bursts = { $count } 次突發的大量訊息
search-racks = { $count } 次機架故障
search-covered = 發生 leader 選舉的時序：{ $elections }；ISR 有變化：{ $isr-changes }；日誌被截斷：{ $truncations }。不同的事件過程：{ $courses }。
search-nothing-random = 嘗試了 { $count } 個隨機腳本，沒有發現問題：Kafka 的所有保證都成立。這不是證明。
search-found =
    { $count ->
        [one] 第一種時序就發現了問題。
       *[other] 嘗試 { $count } 種時序後發現。
    }
search-weak = 對於以 acks=0 或 acks=1 確認的訊息，Kafka 不保證不遺失。故障更多時可能遺失。
search-too-short = 這次執行太短，來不及完成容錯移轉：選出新 leader 最久需要 { $length }。延長執行時間，才可能發現更多問題。
search-without-power-loss = 這次沒有嘗試斷電。斷電可能遺失尚未 flush 到磁碟的訊息。
search-no-racks = 腳本沒有機架，因此沒有機架發生故障。請為 broker 設定 `broker.rack`。
search-without-racks = 這次沒有嘗試整個機架的故障。
search-own = 腳本本身的故障就足以造成此問題。
search-violated = Kafka 的保證「{ $guarantee }」在 { $time } 遭違反：{ $what }。
search-unmet = `expect { $expectation }` 未通過。
search-odds = 從每個時刻起重新執行 { $futures } 次，隨機改變其後各次故障的時間或所在的 broker，或者去掉它們；負載和網路不變。結果相同的比例：
search-odds-decided = 從 { $time } 起，每次執行的結果都相同。
search-odds-nothing = 這次執行沒有遺失訊息，所有保證都成立，斷言也都通過
search-odds-nothing-help = `highwater search FILE` 會尋找導致資料遺失的故障
search-members = { $count } 次消費者群組成員故障
search-nothing-skipped = 沒有發現訊息遺失或被跳過，Kafka 的保證也都成立：嘗試了 { $schedules } 種故障時序（最多 { $faults }）。這不是證明：其他時序仍可能遺失或跳過訊息。
search-only-losses = 發現遺失後搜尋繼續進行。在 { $schedules } 種故障時序中，沒有消費者群組跳過訊息。

## Verdict of a run

verdict-head-duplicated = 已確認的訊息沒有遺失，但寫入了 { $count } 筆重複訊息。
verdict-head-not-guaranteed = 這次沒有遺失已確認的訊息，但 acks={ $acks } 並不保證這一點。
verdict-head-but = { $problem }。已確認的訊息沒有遺失。
verdict-head-lost = 遺失了 { $count } 筆已確認的訊息。
verdict-head-stopped = 已確認的訊息沒有遺失，但從 { $time } 起沒有一次寫入成功。
verdict-head-stopped-of = 已確認的訊息沒有遺失，但從 { $time } 起 { $partition } 沒有一次寫入成功。
verdict-head-no-writes = 沒有一次寫入成功。
verdict-head-failed = 已確認的訊息沒有遺失，但有 { $count } 筆訊息沒有寫入成功。
verdict-head-waited = 沒有遺失任何已確認的訊息，但寫入最長等待了 { $length }。
verdict-head-good = 沒有遺失任何已確認的訊息。
verdict-head-empty = 沒有傳送任何訊息。
verdict-lost = 遺失了 { $count } 筆已確認的訊息
verdict-at-risk = { $count } 筆已確認的訊息有遺失風險
verdict-good = 沒有遺失任何已確認的訊息
verdict-empty = 沒有傳送任何訊息
verdict-not-guaranteed = acks={ $acks } 時，這類故障可能遺失已確認的訊息
verdict-duplicated = 寫入了 { $count } 筆重複訊息
verdict-reordered = 有 { $count } 筆訊息亂序
verdict-diverged = { $partitions } 的副本不一致
verdict-more-partitions = { $partition } 和另外 { $count } 個 partition
verdict-partitions = { $count } 個 partition
verdict-no-writes = 沒有一次寫入成功
verdict-stopped = 從 { $time } 起沒有一次寫入成功
verdict-stopped-of = 從 { $time } 起 { $producers } 沒有一次寫入成功
verdict-failed = 有 { $count } 筆訊息寫入失敗
verdict-waited = 寫入最長等待了 { $length }
verdict-write-outage = 寫入中斷了 { $length }
verdict-write-outage-of = { $name } 的寫入中斷了 { $length }
verdict-write-outage-in = { $partitions } 的寫入中斷了 { $length }
verdict-write-outage-of-in = { $name } 對 { $partitions } 的寫入中斷了 { $length }
verdict-read-outage = 消費者 { $name } 讀不到已提交的訊息，持續 { $length }
verdict-read-outage-in = 消費者 { $name } 讀不到 { $partitions } 已提交的訊息，持續 { $length }
verdict-held = 消費者 { $name } 讀不到高水位以下的訊息，持續 { $length }
verdict-held-in = 消費者 { $name } 讀不到 { $partitions } 高水位以下的訊息，持續 { $length }
verdict-for-once = { $length }（{ $from } 至 { $to }）
verdict-for-the-rest = { $length }（{ $from } 至執行結束）
verdict-for-often = { $length }（共 { $count } 次，整次執行 { $run }）
verdict-for-up-to = { $length }（最長）
verdict-for-up-to-in-all = { $length }（累計最長）
verdict-longest = 最長的一次中斷：{ $cause }
verdict-explains = 這是其中 { $count } 筆的原因，其餘另有原因。
verdict-more-producers = { $outage }；另有 { $count } 個生產者也曾中斷
verdict-more-consumers = { $outage }；另有 { $count } 個消費者也曾中斷
verdict-no-leader = { $partition } 有 { $length } 沒有可用的 leader
verdict-no-leaders = { $count } 個 partition 沒有可用的 leader，最長 { $length }
verdict-missed = 消費者 { $name } 漏讀了 { $count } 筆已提交的訊息
verdict-read-and-gone = 消費者讀過的 { $count } 筆訊息已不在日誌中
verdict-writes-well = 寫入沒有中斷。
verdict-writes-untested = 沒有測試寫入。
verdict-reads-well = 讀取沒有中斷。
verdict-reads-caught-up = 中斷沒有妨礙消費者讀到已提交的訊息。
verdict-reads-untested = 沒有消費者，因此沒有測試讀取。
verdict-not-simulated = Highwater 不模擬 { $keys }：{ $consequence }。
verdict-unfinished = 執行在故障中途結束：{ $states }。
verdict-unrecovered = 執行在故障中途結束：還沒有完全恢復。
verdict-is-down = { $nodes } 離線
verdict-is-paused = { $nodes } 已暫停
verdict-link-fails = 有鏈路被切斷或變慢
verdict-broker-slow = 有 broker 或其磁碟變慢
verdict-disk-full = 有磁碟已滿
verdict-dir-offline = 有日誌目錄在重新啟動前一直離線
verdict-throttled = 有副本因限流而落後
verdict-needs-election = 有 partition 仍然沒有 leader，而 unclean 選舉可能遺失訊息
verdict-minimum-too-high = 有 partition 的副本數少於 min.insync.replicas
verdict-run-on = 要看到結果，請用 { $lines } 延長執行。
verdict-repair-and-run-on = 要恢復並延長執行，請寫入 { $lines }。
verdict-repair-at-a-risk = 要一次全部恢復並延長執行，請寫入 { $lines }。這可能遺失有風險的訊息。
verdict-no-acks = { $from }–{ $to } 期間沒有寫入成功
verdict-no-acks-often = 最長 { $longest } 沒有寫入成功，共 { $times } 次
verdict-late = { $count } 則訊息確認過慢，最長 { $longest }
verdict-kept = Kafka 的 { $count } 項複製保證成立。
verdict-broken = Kafka 的保證遭違反：{ $guarantee }（{ $times }）。
verdict-not-promised = Kafka 此時不保證這一點，這次也遭違反：{ $guarantee }（{ $times }）。
verdict-weak-acks = 以 acks=0 或 acks=1 確認的訊息，本來就不保證不遺失。這次遺失 { $times }。
verdict-without-idempotence = 未啟用冪等時，Kafka 不保證訊息只寫入一次且有序。本次受影響：{ $times }。
verdict-of-records = { $count } 筆訊息
verdict-of-times = { $count } 次
verdict-first-at = ，首次在 { $time }
verdict-list = 、
verdict-without-groups = 真實的消費者群組可能以其他方式分配 partition，也可能遺忘 offset
verdict-without-roles = 如果真實的 broker 兼任控制器，兩者會一起故障，控制器可能不足多數
verdict-without-transactions = 真實的交易可能一直處於已準備狀態，直到另一個系統作出決定
verdict-without-retention = 真實的叢集可能壓縮日誌，或把舊訊息移到別處
verdict-without-limits = 真實的叢集可能拒絕過大的訊息
verdict-without-formats = 真實的叢集可能遵循舊版本的規則
verdict-without-partitioner = 真實的生產者可能把訊息送到其他 partition
verdict-roll = 滾動重新啟動
verdict-roll-back = { $brokers } 在 { $time } 時重新啟動，{ $length } 後恢復同步。
verdict-roll-not-back = { $brokers } 在 { $time } 時重新啟動，到執行結束時仍未同步。
verdict-roll-stopped = acks=all 的寫入中斷 { $length }：{ $partitions }。
verdict-roll-calm = acks=all 的寫入沒有中斷。
verdict-roll-more = { $partitions }，另有 { $count } 個 partition
verdict-roll-waiting = 到執行結束時，{ $brokers } 尚未重新啟動。
verdict-reads-stalled = 某個 partition 的複製停滯期間，它的消費者至少有 { $time } 沒有讀到新訊息。

## 終端機中的執行摘要

summary-advise = 要找出可以避免這種情況的設定，請執行：{ $command }
summary-expectations = 斷言
summary-held = 通過
summary-failed = 未通過
summary-expected = 第 { $line } 行：{ $expectation }
summary-unmet = 第 { $line } 行：{ $expectation }，實際為 { $found }
summary-producer = 生產者 { $name }（acks={ $acks }）
summary-sent = 向 { $topic } 送出了 { $count } 筆訊息
summary-answered = { $sent }：{ $answers }
summary-of = { $count } 筆{ $what }
summary-errors = 錯誤：{ $errors }
summary-duplicated = { $producer } 重複的訊息：編號 { $values }
summary-latency = 延遲：P50 { $half }，P95 { $most }，P99 { $nearly-all }，最大 { $all }
summary-consumers = 消費者
summary-position = { $consumer } 在 { $partition } 中位於 { $position }，落後 { $behind } 筆
summary-simulated = 模擬了 { $length }（種子 { $seed }）
summary-partitions = 結束時的 partition
summary-partitions-at = { $time } 時的 partition
summary-leader = leader { $id }
summary-no-leader = 無 leader
summary-leader-epoch = leader epoch { $epoch }
summary-isr = ISR { $ids }
summary-elr = ELR { $ids }
summary-log-end = LEO { $offset }
summary-high-watermark = 高水位 { $offset }
summary-recovering = unclean 選舉後恢復中
summary-leaderless = { $length } 沒有可用的 leader
summary-stalled = acks=all 的寫入停滯 { $length }
summary-writes-stopped = 寫入中斷 { $length }
summary-partition-group = { $count } 個 partition（{ $names }）：{ $state }
summary-all-in-sync = 所有副本已同步
summary-isr-reduced = 部分副本未同步
summary-no-working-leader = 沒有可用的 leader
summary-group-lost = { $count } 筆訊息遺失
summary-group-at-risk = { $count } 筆訊息有遺失風險
summary-grouped = 時間取每組中的最大值。--all-partitions 會列出每個 partition。
summary-other-groups = ……另有 { $count } 個
summary-one-consumer = { $name }：落後 { $behind } 筆
summary-consumer-group = { $count } 個消費者（{ $names }）：最多落後 { $behind } 筆
summary-group-missed = 最多漏讀 { $count } 筆訊息
summary-reads-stopped = 單一 partition 的讀取最長中斷 { $length }
summary-like-it = （另有 { $count } 個同類事件）
summary-more-grouped = ……另有 { $count } 個事件（--all-partitions 會列出每個 partition，--json 會列出全部）
summary-metrics = 變化過的指標
summary-many-values = 變化 { $changes } 次，最大 { $most }，結束時為 { $last }
summary-no-value = 無（離線）
summary-timeline = 時間軸
summary-cause = （{ $cause }）
summary-more = ……另有 { $count } 個事件（--json 會列出全部）
summary-facts = 事件（編號、時間、節點、內容、起因）

## Consumer groups: the verdict

account-skipped = 消費者群組 { $group } 跳過了 { $count } 筆訊息
account-repeated = 消費者群組 { $group } 重複處理了 { $count } 筆訊息
account-gone = 消費者群組 { $group } 處理過的 { $count } 筆訊息已不存在
account-never-works = 消費者群組 { $group } 在這個叢集中始終無法運作
account-never-read = 消費者群組 { $group } 始終沒有開始讀取
account-member-failed = 消費者群組 { $group } 的消費者 { $member } 因 { $error } 停止讀取
account-idle = 消費者群組 { $group } 消費停滯 { $length }
account-idle-in = 消費者群組 { $group } 在 { $partitions } 消費停滯 { $length }
account-went-back = 消費者群組 { $group } 在 { $partition } 的已提交 offset 從 { $from } 退回到 { $to }
account-vanished = 消費者群組 { $group } 失去了在 { $partition } 的已提交 offset（原為 { $from }）
account-stuck = 消費者群組 { $group } 的提交都沒有成功，持續 { $length }
account-behind = 結束時消費者群組 { $group } 落後 { $count } 筆訊息
account-beyond-end = 消費者群組 { $group } 在 { $partition } 的已提交 offset 為 { $committed }，超過了 LEO（{ $end }）
account-more-groups = { $statement }；另有 { $count } 個消費者群組也有同類問題

## Consumer groups: what is explained

account-skipped-in = 消費者群組 { $group } 跳過了 { $partition } 的 { $count } 筆訊息：offset { $offsets }
account-repeated-in = 消費者群組 { $group } 重複處理了 { $partition } 的 { $count } 筆訊息：offset { $offsets }
account-gone-in = 消費者群組 { $group } 處理過的 { $count } 筆訊息已不在 { $partition } 中：offset { $offsets }
account-stopped = 消費者群組 { $group } 在 { $partition } 消費停滯 { $length }
account-stopped-often = 消費者群組 { $group } 在 { $partition } 連續停滯 { $outages } 次，共 { $length }
account-stuck-at = 消費者群組 { $group } 在 { $partition } 的已提交 offset 停在 { $offset }，持續 { $length }
account-no-commit = 消費者群組 { $group } 已處理過訊息，但有 { $length } 在 { $partition } 沒有已提交 offset
account-behind-in = 消費者群組 { $group } 在 { $partition } 落後 { $count } 筆訊息

## Consumer groups: reasons

account-client = { $node }（{ $library }）
account-no-offsets-topic = offsets.topic.replication.factor 為 { $factor }，但只有 { $count } 個 broker。所以 Kafka 不會建立 __consumer_offsets，所有消費者群組都沒有協調器。
account-no-coordinator = 消費者群組從 { $since } 起沒有協調器：存放其 offset 的 { $partition } 沒有可用的 leader。
account-no-coordinator-until = 消費者群組從 { $since } 到 { $until } 沒有協調器：存放其 offset 的 { $partition } 沒有可用的 leader。
account-one-replica = 這個 partition 只有一個副本。
account-too-few-to-commit = 存放消費者群組 offset 的 { $partition } 只有 { $count } 個同步副本，而 min.insync.replicas 為 { $minimum }。所以 offset 提交和再平衡都無法完成。
account-commits-waited = 協調器把 offset 提交當作訊息存入 { $partition }，而它的高水位從 { $since } 到 { $until } 停滯。
account-commits-lost = { $node } 在 { $time } 成為協調器。它的 { $partition } 副本缺少最近的提交，所以已提交 offset 是 { $to }，而不是 { $from }。
account-all-commits-lost = { $node } 在 { $time } 成為協調器。它的 { $partition } 副本中完全沒有這些提交。
account-commit-failed = { $node } 在 { $time } 提交 offset 失敗：{ $error }。
account-coordinator-lost = { $node } 在 { $time } 沒有可用的協調器：{ $error }。
account-session-timed-out = 協調器在 { $key }（{ $timeout }）內沒有收到心跳，於 { $time } 把 { $node } 移出消費者群組。
account-session-lives = { $node } 停止心跳滿 { $key }（{ $timeout }）之前，它的 partition 不會交給其他成員。
account-missed-rebalance = { $node } 沒有在 max.poll.interval.ms（{ $timeout }）內參與再平衡，協調器於 { $time } 把它移出消費者群組。
account-poll-timed-out = { $node } 超過 max.poll.interval.ms（{ $timeout }）未呼叫 poll，於 { $time } 退出消費者群組。每次 poll 最多傳回 max.poll.records（{ $records }）筆訊息。
account-rebalancing = 消費者群組從 { $since } 起一直在再平衡。
account-rebalanced = 消費者群組從 { $since } 到 { $until } 在再平衡。
account-no-member-ran = 消費者群組沒有正在執行的成員。
account-no-position = 還沒有成員確定在這個 partition 的讀取位置。
account-waits-for-commit = { $node } 每次提交 offset 都要等待回應，期間不讀取。
account-poll-searches = { $node } 的每次 poll 都把逾時時間（{ $timeout }）全部用於尋找協調器，之後最多傳回 max.poll.records（{ $records }）筆訊息。
account-slow-processing = { $node } 處理每筆訊息需要 { $length }。
account-commits-at-intervals = { $node } 自動提交 offset，每 auto.commit.interval.ms（{ $interval }）最多一次。
account-commits-after-poll = { $node } 處理完一次 poll 的全部訊息後才提交 offset。
account-commits-on-request = { $node } 只在腳本要求時提交 offset。
account-commits-first = { $node } 先提交 offset，再處理訊息。
account-commits-in-background = { $node } 用計時器提交 offset，其中也包括應用程式還在處理的訊息。
account-resumed = { $node } 在 { $time } 從消費者群組的已提交 offset { $offset } 繼續。
account-resumed-below = { $node } 在 { $time } 從消費者群組的已提交 offset { $offset } 繼續，但 { $earlier } 處理到了更後面。
account-resumed-below-itself = { $node } 在 { $time } 從消費者群組的已提交 offset { $offset } 繼續，但它先前已處理到更後面。
account-worked-on = 消費者群組已把 partition 交給 { $successor }，但 { $node } 仍繼續處理手上的訊息。
account-no-offset = 消費者群組沒有已提交 offset，而 auto.offset.reset 為 { $policy }。所以 { $node } 在 { $time } 從 offset { $offset } 開始。
account-no-offset-fails = 消費者群組沒有已提交 offset，而 auto.offset.reset 為 none。所以 { $node } 無法確定從哪裡開始。
account-reset = 日誌中沒有 offset { $from }，而 auto.offset.reset 為 { $policy }。所以 { $node } 在 { $time } 移到 offset { $to }。
account-reset-to-start = 日誌中沒有 offset { $from }。所以 { $node } 在 { $time } 移到日誌的開頭，即 offset { $to }；這個用戶端程式庫總是如此。
account-shorter-log = { $node } 在 { $time } 成為 leader，它的 LEO 只有 { $end }，缺少消費者群組讀過的訊息。
account-not-in-any-log = 仍可能成為 leader 的副本都沒有這些訊息。
account-without-epoch = 已提交 offset 不帶 leader epoch，或用戶端函式庫忽略了它，所以 { $node } 無法發現該 offset 之前的日誌已經改變。
account-unchecked = { $node } 不核對 leader epoch，所以無法發現其位置之前的日誌已經改變。

## Consumer groups: the line of each

account-sums = { $group }（{ $count } 個成員）：{ $sums }
account-sum-processed = 處理 { $count } 筆
account-sum-skipped = 跳過 { $count } 筆
account-sum-repeated = 重複 { $count } 筆
account-sum-gone = { $count } 筆已不在日誌中
account-sum-idle = 停滯 { $length }
account-sum-stuck = 已提交 offset 停滯 { $length }
account-sum-failed = 因 { $error } 停止
account-sum-lag = 積壓 { $count } 筆
account-sum-committed-lag = 按已提交 offset 計積壓 { $count } 筆
account-sum-stuck-in-all = 已提交 offset 共停滯 { $length }
account-sum-no-offset = 沒有已提交 offset
account-in-loop = 消費者群組 { $group } 陷入迴圈：它在 { $partition } 上始終無法提交 { $offset } 之後的 offset，已從那裡重新開始 { $times } 次

## Kafka 的錯誤：含義，以及用戶端的處理

error-log-truncation = 日誌已被截斷到消費者的位置以下，而消費者沒有重設策略。應用程式必須自行決定從哪裡繼續。
error-unknown-server-error = broker 處理請求時發生意外錯誤。
error-none = 沒有錯誤。
error-offset-out-of-range = leader 的日誌中沒有這個 offset，例如日誌被截斷之後。消費者依 auto.offset.reset 決定從哪裡繼續。
error-unknown-topic-or-partition = broker 沒有這個 partition，或者還不知道它。用戶端會更新 metadata 並重試。
error-leader-not-available = partition 目前沒有 leader。用戶端會等待並重試。
error-not-leader-or-follower = 這個 broker 不是該 partition 的 leader，通常是因為已選出新的 leader。用戶端會更新 metadata，改為請求新的 leader。
error-request-timed-out = 沒有及時收到回應。寫入可能已經成功，因此如果生產者不是冪等的，重試可能會寫入兩次。
error-stale-controller-epoch = 請求來自已被取代的控制器。
error-network-exception = 收到回應之前連線中斷。寫入可能已經成功。
error-not-enough-replicas = 同步副本少於 min.insync.replicas，因此 leader 拒絕 acks=all 的寫入。什麼也沒有寫入。除非 retries 為 0，生產者會重試。
error-not-enough-replicas-after-append = leader 已寫入訊息，但隨後同步副本少於 min.insync.replicas。訊息可能保留下來，因此如果生產者不是冪等的，重試可能會寫入兩次。
error-invalid-required-acks = acks 只能是 0、1 或 all。
error-invalid-partitions = partition 數不被允許。
error-invalid-replication-factor = 可用的 broker 少於 topic 需要的副本數。
error-invalid-replica-assignment = 副本分配中有不存在的 broker，或者同一個 broker 出現了兩次。
error-invalid-config = 某個設定的值不被允許。
error-not-controller = 這個 broker 已不是控制器。傳送方會尋找新的控制器。
error-invalid-request = 請求自相矛盾，或與叢集的狀態不符。
error-out-of-order-sequence-number = leader 缺少這個冪等生產者先前送出的訊息，通常是因為它們已遺失。再往後寫，序號就會中斷，因此 leader 拒絕寫入。
error-duplicate-sequence-number = leader 已有這個冪等生產者的這些訊息。生產者視為寫入成功。
error-invalid-producer-epoch = 生產者的 epoch 已過時：有更新的例項接替了它，或者它的交易已逾時。
error-operation-not-attempted = 同一請求的另一部分失敗，因此這一部分沒有執行。
error-kafka-storage-error = 存放這個副本的磁碟已損壞。用戶端會更新 metadata，轉到新的 leader。
error-unknown-producer-id = leader 已沒有這個冪等生產者的任何訊息。
error-fenced-leader-epoch = 已進行過選舉，而傳送方還不知道。它會更新 metadata 並重試。
error-unknown-leader-epoch = 傳送方知道一次選舉，而 broker 還不知道。它會重試。
error-stale-broker-epoch = broker 送出請求之後又重新註冊過。
error-offset-not-available = 新 leader 還不知道哪些訊息已提交。消費者會重試。
error-preferred-leader-not-available = 首選 leader 未同步或沒有執行，因此不能當選。
error-eligible-leaders-not-available = 沒有正在執行的副本可以當選 leader。
error-election-not-needed = partition 的 leader 已經是所要求的那個。
error-no-reassignment-in-progress = 沒有可以取消的重新分配。
error-invalid-update-version = leader 讀取狀態之後 partition 又有變化。leader 會重新提議修改 ISR。
error-unknown-topic-id = broker 還不知道這個 topic，或者 topic 已被刪除。
error-duplicate-broker-registration = 這個 broker id 仍處於已註冊狀態，因為上一個 process 的 session 還沒有逾時。broker 會一直重試。
error-broker-id-not-registered = 控制器不認識這個 broker，它必須重新註冊。
error-ineligible-replica = leader 想加入 ISR 的副本已被隔離或正在關閉。它稍後會重試。
error-new-leader-elected = 這次變更使另一個 broker 成為 leader，傳送方不再是 leader。
error-producer-crashed = 生產者在訊息得到回應之前崩潰。緩衝區中的訊息已不存在；已送出的訊息可能在日誌中。
error-no-offset-for-partition = 消費者群組沒有已提交 offset，消費者也沒有重設策略。應用程式必須自己決定從哪裡開始。
error-coordinator-load-in-progress = 新的協調器還在讀取 __consumer_offsets 的 partition。消費者會重試。
error-coordinator-not-available = 消費者群組所在的 __consumer_offsets partition 沒有 leader，或同步副本太少。消費者會重新尋找協調器。
error-not-coordinator = 該 broker 不再是消費者群組所在 __consumer_offsets partition 的 leader。消費者會重新尋找協調器。
error-illegal-generation = 消費者群組已在沒有該成員的情況下完成再平衡。它會交出 partition 並重新加入。
error-unknown-member-id = 該消費者已不是群組成員，例如因為逾時。它會交出 partition 並重新加入。
error-rebalance-in-progress = 消費者群組正在再平衡。成員會在下一次 poll 時重新加入。
error-fenced-member-epoch = 該成員聲稱擁有的 partition 已被協調器分給其他成員。它會交出 partition 並重新加入。
error-stale-member-epoch = 該成員為已不歸自己的 partition 提交 offset。提交失敗。
error-group-id-not-found = 協調器已經沒有這個消費者群組。使用 consumer 協定的成員會失敗，並且不再加入。
error-no-transaction = 應用程式在交易之外傳送了訊息。Java 生產者會擲出 IllegalStateException。
error-transaction-aborted = 訊息還沒有送出，它所在的交易就已中止。
error-invalid-txn-state = 請求與交易的狀態不符，例如在逾時之後提交。這樣提交之後，生產者無法繼續。
error-invalid-producer-id-mapping = 協調器不認識該交易 id 下的這個生產者 id。生產者無法繼續。
error-concurrent-transactions = 上一個交易還缺少標記。生產者會重試。
error-transaction-coordinator-fenced = 更新的協調器已經為這個生產者寫過標記，因此舊協調器的標記被拒絕。
error-unstable-offset-commit = 一個未結束的交易帶有這個消費者群組的 offset。成員會反覆詢問，直到該交易結束。
error-producer-fenced = 另一個生產者接管了該交易 id，或交易已經逾時。這個生產者無法繼續。

## Guarantees of Kafka: names

guarantee-i1-name = 每個 epoch 一個 leader
guarantee-i2-name = epoch 只增不減
guarantee-i3-name = 日誌中 epoch 有序
guarantee-i4-name = 日誌相符
guarantee-i5-name = 副本一致
guarantee-i6-name = 高水位有界
guarantee-i7-name = 高水位不倒退
guarantee-i8-name = leader 完整性
guarantee-i9-name = 候選者完整性
guarantee-i10-name = 全 ISR 確認
guarantee-i11-name = acks=all 持久性
guarantee-i12-name = acks=0 或 acks=1 的持久性
guarantee-i13-name = 失敗即不存在
guarantee-i14-name = 只讀已提交
guarantee-i15-name = 讀後不變
guarantee-i16-name = leader 與 ISR 有效
guarantee-i17-name = ELR 與 ISR 不相交
guarantee-i18-name = 最小 ISR
guarantee-i19-name = 等待所有候選副本
guarantee-i20-name = ISR 提議唯一
guarantee-i21-name = 依 epoch 核對寫入
guarantee-i22-name = 冪等性
guarantee-i23-name = leader 可用性
guarantee-i24-name = 全 ISR 提交
guarantee-i25-name = 控制器的多數派

## Guarantees of Kafka: what they say

guarantee-i1 = 每個 leader epoch 只有一個 leader
guarantee-i2 = epoch 不倒退
guarantee-i3 = 日誌中的 epoch 不減小
guarantee-i4 = offset 與 epoch 相同的訊息內容相同
guarantee-i5 = 各副本在自己的高水位以下一致
guarantee-i6 = 高水位在日誌之內
guarantee-i7 = leader 的高水位不下降
guarantee-i8 = 當選的 leader 有全部已提交的訊息
guarantee-i9 = 有資格當選的副本有全部已提交的訊息
guarantee-i10 = 所有同步副本都有訊息之後，acks=all 才得到確認
guarantee-i11 = 以 acks=all 確認的訊息不會遺失
guarantee-i12 = 以 acks=0 或 acks=1 確認的訊息不會遺失
guarantee-i13 = 寫入失敗的訊息不在日誌中
guarantee-i14 = 消費者只讀到高水位以下
guarantee-i15 = 消費者讀過的訊息不會遺失
guarantee-i16 = leader 與 ISR 都是運作中 broker 上已指派的副本
guarantee-i17 = ELR 只含不在 ISR 中的副本
guarantee-i18 = 低於 min.insync.replicas 時沒有訊息被提交
guarantee-i19 = leader 等待所有可能取代它的副本
guarantee-i20 = leader 一次只提議一個 ISR 變更
guarantee-i21 = follower 只在 leader 的 epoch 內寫入
guarantee-i22 = 冪等生產者的訊息恰好一次且有序
guarantee-i23 = 有可以當選的副本時一定選出 leader
guarantee-i24 = ISR 的每個成員都有了，訊息才算已提交
guarantee-i25 = 多個控制器中，每個 epoch 只有一個是活躍控制器，它擁有所有已提交的中繼資料
guarantee-i26 = 已確認的 offset 提交不會遺失
guarantee-i27 = 處理之後才提交的消費者群組不會跳過訊息
guarantee-i28-name = 交易的原子性
guarantee-i28 = 已提交的交易整體可見，已中止的交易永不可見
guarantee-i29-name = 恰好一次
guarantee-i29 = offset 與輸出在同一個交易中提交時，每筆輸入在輸出中恰好出現一次

## Transactions, outputs and order

txn-hidden = 生產者 { $name } 有 { $count } 筆已提交的訊息被中止標記隱藏
txn-exposed = 生產者 { $name } 沒有提交的 { $count } 筆訊息被當作已提交而可見
txn-hanging = 生產者 { $name } 的交易懸置，涉及 { $count } 筆訊息
txn-aborted = 生產者 { $name } 有 { $count } 筆已確認的訊息隨交易一起中止
txn-read-aborted = 使用 read_uncommitted 的消費者讀到了生產者 { $name } 的 { $count } 筆已中止的訊息
txn-reordered = 生產者 { $name } 有 { $count } 筆訊息在日誌中排在更晚的訊息之後
txn-unwritten = 消費者群組 { $name } 的輸出缺少 { $count } 筆已處理的輸入
txn-written-again = 消費者群組 { $name } 有 { $count } 筆輸入在輸出中出現不只一次
txn-out-of-order = 消費者群組 { $name } 有 { $count } 筆訊息在更晚的訊息之後才處理
txn-stopped = 生產者 { $name } 遇到致命錯誤並停止
txn-stopped-with = 生產者 { $name } 收到 { $error } 並停止
txn-exactly-once = 消費者群組 { $name } 把 { $count } 筆輸入各寫入輸出恰好一次
txn-although = { $said }，儘管其中 { $count } 筆被重複處理
txn-within = { $partition }：{ $said }
txn-sum = 交易：{ $begun } 個中 { $committed } 個已提交
txn-sum-output = 輸出中有 { $written } 筆（{ $again } 筆重複，{ $missing } 筆缺少）
txn-no-topic = 叢集的 broker 少於 transaction.state.log.replication.factor，因此 Kafka 不會建立 __transaction_state，交易都無法開始。
txn-no-coordinator = 從 { $time } 起，{ $partition } 無法寫入，協調器既不能開始也不能結束交易。
txn-state-lost = { $node } 在 { $time } 成為協調器，但缺少 { $partition } 最新的訊息。
txn-awaits-markers = 交易在 { $time } 已經決定，但仍有 partition 缺少標記。在此之前，下一個交易無法開始。
txn-marker-lost = { $node } 在 { $time } 成為 leader，它有該交易的訊息，卻沒有它的標記。
txn-no-marker-comes = 在協調器看來這個交易並未開啟，所以不會逾時，也不會再有標記。
txn-next-committed = 該生產者在這個 partition 的下一個標記是提交，它也決定了這些訊息。
txn-next-aborted = 該生產者在這個 partition 的下一個標記是中止，它也決定了這些訊息。
txn-late-commit = { $time }，較早交易的一個遲到的提交抵達協調器。兩個交易的生產者 epoch 相同，於是它提交了這一個。
txn-late-abort = { $time }，較早交易的一個遲到的中止抵達協調器。兩個交易的生產者 epoch 相同，於是它中止了這一個。
txn-late-write = leader 在 { $time } 附加了這些訊息，此時它們的交易已經結束。
txn-timed-out = 交易開啟的時間超過了 transaction.timeout.ms（{ $timeout }），協調器在 { $time } 將它中止。這會提升生產者的 epoch，該交易之後的寫入和提交都會被拒絕。
txn-taken-over = { $time }，另一個 process 申請了同一個 transactional.id。這會中止未結束的交易，並隔離舊的生產者。
txn-failed = { $node } 在 { $time } 收到 { $error }，交易無法繼續。
txn-open = offset { $offset } 處有一個未結束的交易，read_committed 讀到那裡就停下。消費者自己回報的 lag 為 0。
txn-reads-uncommitted = 使用 isolation.level=read_uncommitted 時，無論交易結果如何，消費者都會讀到每筆訊息。
txn-no-rewind = 一個交易在 { $time } 中止。中止不會讓消費者退回，應用程式也沒有退回，於是下一次提交越過了那些輸入。
txn-offsets-apart = 該消費者群組分兩步寫入輸出和提交 offset，因此可能只有一步成功。
txn-overtaken = { $time }，{ $node } 不得不重送一個批次，而更晚的批次先進入了日誌。沒有冪等性，又有最多 { $count } 個傳輸中的請求，順序就沒有保障。
txn-ev-passed-over = { $node } 越過 { $partition } 中的標記或已中止的訊息，到達 offset { $offset }
txn-ev-loaded = { $node } 載入 { $partition }，並協調其中的交易
txn-ev-changed = 交易 id { $id } 進入 { $state }，生產者 epoch 為 { $epoch }
txn-ev-timed-out = { $node } 中止 { $id } 已逾時的交易
txn-ev-fenced = 另一個生產者接管，{ $node } 中止 { $id } 的交易
txn-ev-initialized = { $node } 取得生產者 epoch { $epoch }，可以開始交易
txn-ev-began = { $node } 開啟一個交易
txn-ev-committed = { $node } 的提交成功
txn-ev-aborted = { $node } 已中止交易
txn-ev-not-committed = { $node } 的交易沒有提交就結束了
txn-ev-unknown = { $node } 無從得知提交是否成功
txn-ev-fatal = { $node } 收到 { $error }，無法繼續
txn-ev-failed = { $node } 收到 { $error }，必須中止交易

## Charts: actions

chart-crash = { $node } 崩潰
chart-power-loss = { $node } 斷電
chart-stop = { $node } 關閉
chart-commit = { $node } 提交 offset
chart-begin-transaction = { $node } 開始交易
chart-commit-transaction = { $node } 提交交易
chart-abort-transaction = { $node } 中止交易
chart-start = { $node } 啟動
chart-restart = { $node } 重新啟動
chart-pause = { $node } 暫停
chart-resume = { $node } 恢復
chart-wipe = { $node } 的磁碟被清空
chart-delete-shutdown-file = { $node } 遺失 clean-shutdown 檔案
chart-lose-tail = { $node } 遺失一個日誌的末尾
chart-fail = { $node } 的磁碟 { $dir } 故障
chart-replace = { $node } 的磁碟 { $dir } 被更換
chart-cut = { $link } 的鏈路中斷
chart-heal = { $link } 的鏈路恢復
chart-heal-all = 所有鏈路恢復
chart-slow = { $link } 的鏈路變慢（{ $latency }）
chart-slow-disk = { $node } 的磁碟變慢（{ $latency }）
chart-usual-disk = { $node } 的磁碟恢復
chart-fill-disk = { $node } 的磁碟被寫滿
chart-free-disk = { $node } 的磁碟騰出了空間
chart-slow-broker = { $node } 變慢（×{ $factor }）
chart-usual-pace = { $node } 恢復
chart-elect-preferred = 請求首選 leader 選舉
chart-elect-unclean = 請求 unclean 選舉
chart-set = 設定 { $setting }
chart-produce = { $producer } 寫入 { $count } 筆訊息
chart-rate = { $producer } 改為每秒 { $rate } 筆
chart-reassign = { $partition } 重新分配
chart-create = 建立 topic { $topic }
chart-controller = 控制器
chart-everyone = 全部
chart-default = 預設
chart-named-brokers = broker { $ids }
chart-named-racks = 機架 { $names }
chart-happens-at = { $time }：{ $what }。
chart-and-more = { $what }，另有 { $count } 項
chart-says = { $name }：{ $text }
chart-listed = { $one }，{ $other }
chart-during = { $what }（{ $start } – { $end }）

## Charts: panels

chart-active-controller = 活躍控制器
chart-election = 選舉
chart-leaders = 各 partition 的 leader
chart-leaders-note = 淺色：非首選 leader
chart-leaders-more = 另有 { $count } 個 partition 未顯示
chart-leader-count = 各 broker 領導的 partition 數
chart-replicas = { $partition } 的副本
chart-isr = 同步副本（ISR）
chart-offsets = Offset
chart-producers = 生產者，筆/秒
chart-producers-more = 另有 { $count } 個未顯示
chart-brokers = { $count } 個 broker
chart-broker = broker { $id }
chart-epoch = epoch { $epoch }

## Charts: states of a replica

chart-leader = leader
chart-in-sync = 在 ISR 中|ISR
chart-out-of-sync = 不在 ISR 中
chart-catching-up = 追趕中
chart-down-leader = 離線，仍是 leader|離線
chart-down-in-sync = 離線，仍在 ISR 中|離線
chart-down = 離線
chart-paused-leader = 暫停，仍是 leader|暫停
chart-paused-in-sync = 暫停，仍在 ISR 中|暫停
chart-paused = 暫停
chart-starting-in-sync = 啟動中，仍在 ISR 中|啟動中
chart-starting = 啟動中
chart-stopping = 關閉中
chart-fenced = 被隔離（fenced）|被隔離
chart-unregistered = 未註冊
chart-offline = 磁碟故障
chart-disk-full = 磁碟已滿
chart-recovers = 恢復 { $size }|恢復中
chart-throttled = 限流 { $rate }/s|限流
chart-mixed = { $count } 次變化|×{ $count }

## Charts: ISR

chart-min-isr = min.insync.replicas
chart-below-min = 低於 min.insync.replicas：acks=all 無法寫入
chart-below-min-short = acks=all 無法寫入
chart-no-leader = 無 leader

## Charts: offsets

chart-high-watermark = 高水位
chart-log-end = broker { $id } 的 LEO
chart-position = { $consumer } 的消費位置
chart-uncommitted = 未提交
chart-truncated = 截斷 { $count } 筆
chart-records = 筆
chart-committed = 已提交（高水位）
chart-committed-short = 已提交
chart-leader-log-end = leader 的 LEO
chart-read-by = { $consumer } 已讀取
chart-not-yet-committed = 尚未提交
chart-up-to = 最多 { $count } 筆
chart-only = 僅 { $brokers }
chart-mark-lost = 遺失 { $count } 筆
chart-mark-at-risk = { $count } 筆有風險
chart-mark-refused = { $count } 則被拒絕
chart-mark-timed-out = { $count } 則逾時
chart-named-controller = 控制器 { $id }
chart-no-controller = 沒有作用中的控制器，選不出 leader|沒有作用中的控制器|無
chart-named-producer = 生產者 { $name }
chart-named-consumer = 消費者 { $name }
chart-log-end-short = LEO
chart-no-writes = { $length } 無法寫入
chart-no-reads = { $length } 無法讀取
chart-no-writes-often = 寫入中斷 { $count } 次，共 { $length }
chart-no-reads-often = 讀取中斷 { $count } 次，共 { $length }
chart-overview = 各 partition（最嚴重的在前）
chart-rack = 機架 { $name }
chart-rack-partly = { $state }：{ $count } 個，共 { $all } 個
chart-partitions = { $count } 個 partition
chart-row-of = { $partition } 和另外 { $count } 個 partition
chart-health-for = { $health } { $length }
chart-other-partitions = 其餘 { $count } 個
chart-health-lost = 訊息遺失
chart-health-no-leader = 無可用 leader
chart-health-stalled = 複寫停滯
chart-health-stuck = 高水位停滯
chart-health-waits = 生產者等待
chart-health-reduced = ISR 縮小
chart-health-well = 正常

## Charts: consumer groups and retention

chart-committed-records = 已提交的訊息（高水位）
chart-records-not-committed = 尚未提交的訊息
chart-groups = 消費者群組
chart-groups-note = 協調器，以及負責這個 partition 的成員
chart-groups-more = 另有 { $count } 個未顯示
chart-group = 消費者群組 { $name }
chart-group-offset = { $group } 提交的 offset
chart-offset-short = { $group } 的 offset
chart-offset-and-lag = 已提交 offset { $offset }，lag { $lag }
chart-no-offset = 沒有已提交 offset
chart-lag-of = { $group } 的 lag
chart-mark-skipped = 跳過 { $count } 筆
chart-mark-repeated = 重複處理 { $count } 筆
chart-coordinator = 協調器在 broker { $id }
chart-coordinator-away = 無協調器，broker { $id } 沒有回應
chart-no-coordinator = 無協調器
chart-offset-commits-stall = 無法提交 offset
chart-member = 成員 { $name }
chart-member-at = 成員 { $name } 位於 { $offset }
chart-no-member = 無成員
chart-rebalance = 再平衡
chart-log-start = 日誌起始 offset
chart-deleted = 已依保留原則刪除
chart-last-stable = 最後穩定 offset
chart-stable-short = 穩定
chart-undecided = 被未結束的交易擋住
chart-mark-aborted = { $count } 筆已中止
chart-mark-hanging = { $count } 筆懸置
chart-mark-exposed = { $count } 筆未提交卻可見
chart-mark-unwritten = { $count } 筆不在輸出中
chart-mark-reordered = { $count } 筆亂序

## Charts: producers

chart-acknowledged = 已確認
chart-acknowledged-short = 確認
chart-refused = 被拒絕
chart-refused-short = 拒絕
chart-waiting = 無回應

## Charts: messages between nodes

chart-messages = { $partition }：節點之間的請求與回應
chart-messages-note = 淡色：例行請求；虛線：滯留或遺失
chart-messages-count = { $count } 個請求與回應，滯留 { $held } 個，遺失 { $lost } 個。
chart-sent-taken = { $message }：{ $from } → { $to }，{ $sent } 發出，{ $ended } 收到
chart-sent-lost = { $message }：{ $from } → { $to }，{ $sent } 發出，{ $ended } 遺失
chart-sent-waits = { $message }：{ $from } → { $to }，{ $sent } 發出，尚未收到
chart-held-back = 自 { $time } 起滯留
chart-admin = 管理員
chart-leads = 成為 leader，epoch { $epoch }
chart-follows = 成為 follower，epoch { $epoch }
chart-shrinks = 提議移出 ISR：{ $replica }
chart-expands = 提議加入 ISR：{ $replica }
chart-cut-to = 日誌截斷到 { $offset }
chart-power-took = 遺失 { $count } 筆訊息
chart-log-loaded = 已載入日誌，LEO { $end }
chart-diverges = 日誌從 { $offset } 開始不一致
chart-is-fenced = 隔離 { $broker }
chart-is-unfenced = 解除隔離 { $broker }
chart-session-over = { $broker } 的 session 逾時
chart-registers = 註冊 { $broker }
chart-lost-peer = 與 { $node } 斷線
chart-gave-up-on = { $node } 未回應
chart-serves = 開始服務
chart-process-up = 啟動
chart-process-down = 離線

## Charts: schemes side by side

chart-compared = { $partition }：同樣的故障下，累計確認的訊息
chart-latency = 延遲
chart-acked-of = 確認 { $acknowledged }/{ $produced }
chart-lost = 遺失 { $count }
chart-stalled = 停滯 { $length }

## Charts: sentences for those who cannot see the picture

chart-title = { $partition }：副本與 offset 隨時間的變化
chart-nothing = 暫無內容
chart-desc-scheme = { $name }：{ $records }；P50 { $p50 }，P99 { $p99 }。
chart-desc-range = 從 { $start } 到 { $end }。
chart-desc-leader = { $time }：leader { $leader }，epoch { $epoch }，ISR [{ $isr }]。
chart-desc-leader-alone = { $time }：leader { $leader }，ISR [{ $isr }]。
chart-desc-none = 無
chart-desc-more = 另有 { $count } 次變化。
chart-desc-mark = { $what }。
chart-desc-high-watermark = 結束時高水位：{ $offset }。
chart-desc-log-start = 結束時日誌起始 offset：{ $offset }。
chart-desc-at-end = 結束時，{ $what }。
chart-desc-producer = 生產者 { $producer }：{ $acknowledged } 筆已確認，{ $refused } 筆被拒絕。

## Legend of the charts

legend-replicas-heading = 副本
legend-leader = 處理寫入和讀取
legend-in-sync = 跟得上 leader 的 follower
legend-catching-up = 不在 ISR 中，正在複製缺少的訊息
legend-out-of-sync = 也叫 OSR，日誌沒有增長
legend-down-leader = 控制器尚未發現，所以無法寫入
legend-down-in-sync = 控制器尚未發現，所以 acks=all 需要等待
legend-down = broker process 沒有執行
legend-paused-leader = process 暫停，例如長時間的垃圾回收：無法寫入
legend-paused-in-sync = process 暫停：acks=all 需要等待
legend-paused = process 暫停，不在 ISR 中
legend-starting-in-sync = 正在讀取日誌，尚未提供服務；acks=all 需要等待
legend-starting = 正在讀取日誌，尚未提供服務
legend-stopping = 移交各 partition 的 leader 後結束
legend-fenced = 正在執行，但控制器不讓它進入任何 ISR
legend-unregistered = 正在執行，但 ZooKeeper session 已結束
legend-offline = broker 正在執行，但沒有這個副本
legend-mixed = 變化太密，無法逐一畫出，只顯示次數
legend-actions-heading = 故障與其他操作
legend-crash = broker 或用戶端崩潰或斷電
legend-pause = broker 或用戶端暫停
legend-cut = 鏈路切斷
legend-slow = 鏈路、磁碟或 broker 變慢
legend-disk-fails = 磁碟故障或被清空
legend-start = broker 或用戶端啟動或恢復
legend-heal = 鏈路恢復
legend-disk-replaced = 換上一顆空磁碟
legend-stop = 要求 broker 或用戶端關閉
legend-elect = 發起選舉
legend-change = 設定、topic 或副本分配變更
legend-client = 對生產者或消費者的操作
legend-several = 同時有多項，顏色取最嚴重的一項
legend-lines-heading = 貫穿各圖的線
legend-fault-line = 故障
legend-action-line = 其他操作
legend-isr-heading = 同步副本（ISR）
legend-isr-line = 同步副本的數量；方括號內是各 broker
legend-min-isr = min.insync.replicas
legend-below-min = 少於 min.insync.replicas：acks=all 寫入失敗，生產者會重試
legend-offsets-heading = Offset
legend-high-watermark = 高水位（HW）：低於它的訊息都已提交
legend-log-end = follower 的日誌末端，只在與 leader 不同時畫出
legend-log-end-down = broker 離線期間的日誌末端
legend-uncommitted = 已寫入 leader 的日誌，未提交
legend-removed = 從日誌中消失的訊息：被截斷，或因斷電、磁碟故障遺失
legend-position = 消費者的下一個讀取位置
legend-position-other = 另一個消費者
legend-committed = 已提交的訊息，上緣是高水位（HW）
legend-leader-log-end = leader 的日誌末端（LEO），顏色與 broker 相同
legend-lost = 已確認卻遺失的訊息
legend-magnifier = 少量遺失的放大圖：寫入這些訊息時各副本的日誌末端（LEO）
legend-ghost = 之前那次執行中的同一條線
legend-ghost-loss = 之前那次執行遺失的訊息
legend-parting = 兩次執行從這裡起不同
legend-at-risk = 執行結束時仍有遺失風險的已確認訊息
legend-failed = 被拒絕或逾時的訊息，以及持續的時間。
legend-controllers-heading = 控制器
legend-active-controller = 作用中的控制器，負責選舉 leader 和變更 ISR。
legend-no-controller = 沒有作用中的控制器：所有 leader 和 ISR 都保持不變。
legend-outage = 用戶端想寫入或讀取，但都沒有成功
legend-log-start = 日誌起始 offset：更早的訊息已依保留原則刪除
legend-last-stable = 最後穩定 offset：它之前的交易都已結束，read_committed 讀到這裡為止
legend-undecided = 已複製的訊息，在等待一個未結束的交易
legend-aborted = 已中止交易的訊息：它們留在日誌中，read_committed 會跳過它們
legend-misdecided = 永遠等不到標記的訊息，或未經提交卻可見的訊息
legend-reordered = 在更晚的訊息之後才儲存或處理的訊息
legend-groups-heading = 消費者群組
legend-group-offset = 消費者群組的已提交 offset，重新啟動後從這裡繼續；情況最差的群組用彩色
legend-group-position = 該群組的成員要處理的下一筆訊息
legend-lag = 該群組的 lag：從已提交 offset 到高水位
legend-other-group-offset = 另一個消費者群組的已提交 offset
legend-other-group-position = 那個消費者群組的成員的消費位置
legend-skipped = 消費者群組沒有處理就跳過的訊息
legend-repeated = 消費者群組重複處理的訊息
legend-coordinator = 消費者群組的協調器，顏色與 broker 相同：它儲存已提交 offset
legend-coordinator-stalled = 協調器在執行，但它在 __consumer_offsets 中的 partition 高水位停滯
legend-no-coordinator = 沒有可用的協調器：消費者群組無法提交 offset，也無法再平衡
legend-member = 負責這個 partition 的成員
legend-rebalance = 再平衡：消費者群組重新分配 partition
legend-health-no-leader = 沒有 leader，或 leader 離線、暫停
legend-health-stalled = 高水位停滯，或同步副本太少
legend-health-waits = partition 可用，但生產者的寫入沒有成功
legend-health-reduced = 可以寫入，但有副本未同步
legend-health-well = 所有副本都已同步
legend-rack-down = 機架中有 broker 離線、暫停或被隔離
legend-overview-heading = 總覽：每列顯示其中最嚴重的 partition 狀態
legend-chosen = 下方圖表所示 partition 所在的列
legend-producers-heading = 生產者
legend-acknowledged = 已確認的訊息
legend-refused = 被拒絕或逾時後放棄的訊息
legend-overflow = 數量超出長條的高度
legend-waiting = 訊息在等待回應
legend-partitions-heading = 多個 partition
legend-preferred = leader 就是首選 leader
legend-other = leader 不是首選 leader
legend-no-leader = 無 leader
legend-leader-count = broker 領導的 partition 數
legend-messages-heading = 請求與回應，其他複製方案
legend-message = 請求或回應，從傳送方到接收方；@101 表示 offset 101，e0 表示 epoch 0
legend-message-key = 改變 leader 或 ISR
legend-message-faint = 例行請求，例如心跳
legend-message-held = 因鏈路切斷或 process 暫停而滯留
legend-message-lost = 遺失：無人收到
legend-deed = 節點的動作
legend-grave-deed = 錯誤或遺失
legend-total = 累計確認的訊息
legend-median = 延遲：P50
legend-tail = 延遲：P99

## Moving records

flow-producer = 生產者 { $name }
flow-producers = { $count } 個生產者
flow-no-producer = 沒有生產者
flow-consumer = 消費者 { $name }
flow-consumers = { $count } 個消費者
flow-acknowledged = 已確認 { $count } 則
flow-waiting = { $count } 則等待回應
flow-refused = { $count } 則被拒絕
flow-all-partitions = （所有 partition 合計）
flow-position = offset { $offset }
flow-behind = 落後 { $count } 則
flow-lost = 遺失 { $count } 則
flow-log-end = LEO { $offset }
flow-unassigned = 不是副本
flow-no-controller = 到控制器的鏈路中斷
flow-no-zookeeper = 到 ZooKeeper 的鏈路中斷
flow-committed = 已提交 { $offset } 則（高水位）
flow-uncommitted = 淺色：尚未提交
flow-unit = 每格 { $count } 則訊息
flow-at = { $time }：{ $what }
flow-elected = broker { $id } 當選 leader
flow-left = { $brokers } 離開 ISR
flow-joined = { $brokers } 加入 ISR
flow-records-lost = 已確認的訊息遺失
flow-slower = 慢動作 1/{ $factor }
flow-slowed = 已放慢
flow-faster = 快轉 { $factor }×
flow-step-send = 生產者送出一則訊息
flow-step-copy = follower 拉取這則訊息
flow-step-confirm = follower 再次拉取，表示已寫入這則訊息
flow-step-commit = 高水位越過這則訊息|高水位越過它
flow-step-acknowledge = leader 確認這則訊息|leader 確認它
flow-step-refuse = broker 拒絕這則訊息
flow-step-read = 消費者讀取這則訊息|消費者讀取它
flow-said = { $name }：{ $text }。
flow-committed-said = 高水位：{ $offset }。
flow-cut = { $one } 與 { $other } 之間的鏈路已切斷。
flow-lost-so-far = 目前遺失的訊息：{ $count } 則。
flow-link = 鏈路 { $one } ↔ { $other }
flow-new-group = 新增消費者群組
flow-the-leader = leader
flow-the-controller = 控制器
flow-more-producers = 另有 { $count } 個
flow-more-readers = 另有 { $count } 個在讀取
flow-waiting-for = { $count } 則已等待 { $time }|{ $count } 則等待中
flow-failed = { $count } 則寫入失敗
flow-no-writes = 已 { $time } 無法寫入|{ $time } 無法寫入
flow-stalled = 已停滯 { $time }
flow-outages = 中斷 { $count } 次，{ $time }
flow-cut-off = 到 { $node } 的鏈路中斷|鏈路中斷
flow-slow-link = 到 { $node } 的鏈路：{ $speed }|鏈路：{ $speed }
flow-slow-disk = 磁碟慢：每次寫入 { $time }|磁碟：{ $time }
flow-disk-use = 磁碟已用 { $share }%|磁碟 { $share }%
flow-recovery = 恢復 { $size }：還需 { $time }|恢復：{ $time }
flow-slow-broker = 慢 { $factor } 倍
flow-session = session { $time } 後逾時|session：{ $time }
flow-session-over = session 已逾時
flow-lag = 最多還可落後 { $time }|還可落後 { $time }
flow-lag-over = 落後太久
flow-one-copy = { $count } 則已確認，只有這一份|{ $count } 則僅此一份
flow-zombie = 仍自認為是 leader
flow-unclean = unclean 選舉
flow-too-few = ISR 只有 { $size } 個，acks=all 需要 { $minimum } 個|ISR { $size } < 下限 { $minimum }
flow-waits-for = 要等 { $brokers } 才能提交|等待 { $brokers }
flow-committed-short = 已提交 { $offset } 則
flow-log-ends = LEO
flow-without-replica = 沒有副本：
flow-with-controllers = 含控制器 { $ids }
flow-controllers = 控制器
flow-elects = 負責選舉 leader
flow-no-elections = 無法選舉 leader
flow-no-active = 沒有作用中的控制器
flow-controller-in = 控制器是 broker { $id }
flow-majority = { $all } 個中 { $up } 個在線，過半
flow-no-majority = { $all } 個中 { $up } 個在線，未過半|未過半
flow-no-heartbeat = 收不到 { $brokers } 的心跳|{ $brokers } 無心跳
flow-offsets = 位置 { $position }，已提交 { $committed }
flow-offset-beyond = 已提交 offset 超出末尾
flow-member-session = { $name } 的 session { $time } 後逾時|session { $time } 後逾時
flow-coordinator = 協調器：broker { $id }
flow-coordinator-away = 協調器 { $id } 無回應
flow-misread = 跳過 { $skipped } 則，重複 { $repeated } 則
flow-stable = 高水位 { $offset }，穩定 { $stable }
flow-stable-said = 最後穩定 offset：{ $offset }。
flow-transaction-open = 交易進行中
flow-transaction-committed = 交易已提交
flow-transaction-aborted = 交易已中止
flow-transaction-failed = 未能提交|交易失敗
flow-commit-lacks-marker = 已提交，缺少標記|缺少標記
flow-abort-lacks-marker = 已中止，缺少標記|缺少標記
flow-waits-at = 被擋在 offset { $offset }|被交易擋住
flow-waits-for-ever = { $offset } 處的交易懸置|交易懸置
flow-session-ended = { $node } 的 session 逾時
flow-activated = 控制器 { $id } 成為作用中的控制器
flow-controls = broker { $id } 成為控制器
flow-elected-uncleanly = unclean 選舉：未同步的 broker { $id } 成為 leader
flow-lagged = { $brokers } 落後太久，離開 ISR
flow-truncated = { $node } 截斷 { $count } 則訊息
flow-refuses = broker { $id } 拒絕寫入：{ $error }
flow-poll-timed-out = { $node } 未及時 poll，離開了消費者群組
flow-commit-failed = { $node } 提交失敗：{ $error }
flow-skipped = 消費者群組 { $group } 跳過 { $count } 則：{ $cause }
flow-skip-replaced = 它在這些 offset 讀過別的訊息
flow-skip-retention = 保留策略已將其刪除
flow-skip-no-commit = 它沒有已提交 offset
flow-skip-early = 它先提交、後處理
flow-repeats = 消費者群組 { $group } 回到 offset { $offset }，重複處理 { $count } 則
flow-writes-to = 寫入 { $partition }
flow-no-epoch = 提交時不帶 leader epoch|不提交 epoch
flow-reset = { $node } 發現自己的 offset 與日誌不符，改從 { $offset } 繼續
flow-whole = 整個叢集
flow-send-one = 發 1 筆
flow-add = 新增
flow-records-of = { $broker } 的訊息
flow-record = { $producer } 的訊息 { $number }
flow-marker = offset { $offset } 處的交易標記
flow-state-record = offset { $offset } 處的訊息
flow-one-of = { $record }（同批共 { $count } 筆）
flow-sends = { $producer } 把 { $record } 發給 { $broker }。
flow-appends = { $broker } 把 { $record } 寫入日誌。
flow-fetches = { $follower } 從 { $leader } 拉取 { $record }。
flow-confirms = { $follower } 再次拉取，以此告訴 { $leader }：它已有 { $record }。
flow-commits = 高水位推進到 { $offset }，{ $record } 已提交。
flow-acknowledges = { $broker } 確認 { $record }。
flow-answers-error = { $broker } 向 { $producer } 回傳錯誤。
flow-reads = { $consumer } 從 { $broker } 讀取 { $record }。
flow-held = { $what } 但這次傳輸沒有送達。
flow-no-later-step = 此後沒有訊息再移動。請點「發 1 筆」或「繼續執行」。
flow-no-earlier-step = 此前沒有訊息移動。
flow-last-digits = 末 { $count } 位
flow-written-again = 重試使訊息被再次寫入
flow-written-late = 訊息排到了更晚傳送的訊息之後
flow-duplicates = 重複 { $count } 筆
flow-out-of-order = 亂序 { $count } 筆
flow-eligible = 仍可當選 leader|可當選
flow-being-added = 正在遷入
flow-being-removed = 正在遷出
flow-registered = ISR [{ $isr }]，leader epoch { $epoch }|ISR [{ $isr }]
flow-grid-broker = broker
flow-grid-leads = leader 數
flow-grid-clients = 寫入 → 讀取
flow-grid-moving = 遷移中
flow-grid-out = 未同步
flow-grid-waits = 無法寫入
flow-grid-folded = { $topic } ×{ $count }
flow-leads = 是 { $count } 個 partition 的 leader
flow-no-working-leader = 沒有可用的 leader|leader 不可用
flow-with-detail = { $what }（{ $detail }）
flow-only-record = 訊息 { $number }
flow-read = 已讀取 { $count } 筆
flow-idempotent = 冪等
flow-not-idempotent = 非冪等
flow-output-of = { $name } 的輸出
flow-old-session = { $name } 的舊 session 還有 { $time } 到期|舊 session：{ $time }
flow-sessions-anew = { $what }，所有 broker 的 session 重新計時
flow-mark-fell = 高水位回落到 { $offset }，這是新 leader 所知的最新值
flow-written-after = { $one } 排在 { $other } 之後
flow-offsets-only-on = 它的 offset 只存在 broker { $id } 上|offset 只在 broker { $id } 上
flow-limits = 上限：{ $settings }

## Examples

group-start = 從這裡開始
group-lost = 訊息遺失
group-stopped = 無法寫入
group-leaders = 誰會當選 leader
group-slow = broker 變慢，或反覆離開 ISR
group-groups = 消費者跳過、重複或停止
group-delivery = 順序、交易與恰好一次
group-history = 舊版本的缺陷
outcome-lost = 遺失 { $count } 筆訊息
outcome-skipped = 跳過 { $count } 筆訊息
outcome-duplicated = { $count } 筆訊息重複寫入
outcome-repeated = { $count } 筆訊息重複處理
outcome-failed = { $count } 次寫入失敗
outcome-behind = 落後 { $count } 筆訊息
outcome-writes = 寫入中斷 { $time }
outcome-reads = 讀取中斷 { $time }
outcome-commits = 提交失敗持續 { $time }
outcome-waited = 寫入最多等待 { $time }
outcome-leaderless = { $time } 沒有 leader
outcome-no-writes = 沒有一次寫入成功
outcome-stopped = 寫入中斷，沒有恢復
outcome-diverged = 日誌不一致
outcome-unfinished = 一直沒有完成
outcome-good = 沒有訊息遺失
preset-crash-the-leader-title = 讓 leader 崩潰
preset-crash-the-leader-summary = 三個 broker，相距 3 ms，生產者只等待 leader 確認（acks=1）。讓 leader 崩潰，看看哪些訊息會遺失。
preset-consumer-crashes-title = 消費者崩潰了：自動提交會漏掉訊息，還是重複處理？
preset-consumer-crashes-summary = 取決於用戶端。Java 和 librdkafka 會重複處理上次提交之後的所有訊息。kafka-go 的 ReadMessage 先提交，所以正在處理的那筆訊息被跳過。
preset-consumer-crashes-comments = 三個用戶端，各自使用預設的提交方式。它們都在處理一筆訊息的中途崩潰。 | session 逾時預設為 45 s，kafka-go 為 30 s。 | 上次提交之後的全部 | ReadMessage 在回傳之前就提交
preset-consumer-paused-title = 為什麼出現 CommitFailedException，訊息還被處理了兩次？
preset-consumer-paused-summary = 成員沉默超過 session.timeout.ms 就會被取代。它恢復後先處理完手上的訊息，然後才知道自己不能提交。offset 沒有問題，但這些訊息處理了兩次。
preset-consumer-paused-comments = 成員 a 手上有 500 筆訊息，暫停的時間超過了它的 session 逾時。成員 b 接手。 | session 逾時預設為 45 s。 | 就像遇到長時間的垃圾回收 | 應用程式收到 CommitFailedException
preset-coordinator-down-title = 一個 broker 離線，為什麼有個消費者群組停了？
preset-coordinator-down-summary = offsets.topic.replication.factor=1 時，一個 broker 離線，消費者群組就沒有協調器，既不能提交，也不能再平衡。生產者和其他消費者群組不受影響。請使用三個副本。
preset-coordinator-down-comments = 訊息有三個副本，而每個消費者群組的已提交 offset 只有一個。 | 相當於 offsets.topic.replication.factor=1 | 它的協調器是 broker 3 | 它的協調器是 broker 1 | 它等待提交完成，不再讀取
preset-too-few-to-commit-title = 讀寫都正常，為什麼提交 offset 失敗？
preset-too-few-to-commit-summary = 儲存 offset 的 partition，同步副本不足。雖然協調器在執行，錯誤卻是 COORDINATOR_NOT_AVAILABLE。follower 恢復後，這些提交才生效。
preset-too-few-to-commit-comments = 提交 offset 就是寫入 __consumer_offsets，同樣需要 min.insync.replicas。 | 相當於 offsets.topic.replication.factor=2 | 雖然協調器在執行 | 使用自動提交時，它繼續讀取 | 接替它的成員會從這裡開始全部重複處理
preset-coordinator-fails-over-title = 群組協調器崩潰了：訊息會被處理兩次嗎？
preset-coordinator-fails-over-summary = 不會。提交失敗約 9 s，然後由一個 follower 接手。成員保留自己的 partition 和消費位置，也不會發生再平衡。
preset-coordinator-fails-over-comments = 協調器是 __consumer_offsets 某個 partition 的 leader。一個 follower 會帶著 offset 和成員資訊接手。 | 它也是 orders 的 follower，所以讀取要等到它被隔離 | 提交都沒有遺失 | 只有開始時的那一次
preset-committed-offset-goes-back-title = 為什麼已提交 offset 倒退了？
preset-committed-offset-goes-back-summary = __consumer_offsets 的 unclean 選舉會讓已經成功的提交失效。下一個成員重複處理 600 筆訊息。請為這個 topic 關閉 unclean 選舉。
preset-committed-offset-goes-back-comments = 整個叢集都允許 unclean 選舉，__consumer_offsets 也不例外。 | 它儲存的最後一次提交是 400 | 它成為協調器 | orders 沒有遺失任何訊息
preset-offset-beyond-the-log-title = unclean 選舉之後，消費者群組為什麼跳過了訊息？
preset-offset-beyond-the-log-summary = 消費者群組已提交過的 offset 上換成了新的訊息。連同 leader epoch 一起提交的消費者群組會發現這一點，並退回去。沒有 epoch，它會跳過 200 筆訊息，也收不到任何錯誤。
preset-offset-beyond-the-log-comments = 兩個消費者群組都已提交 offset 1000。新的 leader 只有其中 800 筆訊息，隨後又寫入了別的訊息。 | sarama 和 KafkaJS 就是這樣提交的 | Java 用戶端連同 leader epoch 一起提交 | 800..1099 | 它從 1000 繼續，沒有任何錯誤 | 它退回到 800
preset-consumer-falls-behind-title = 消費者越來越落後，為什麼再加一個也沒用？
preset-consumer-falls-behind-summary = 一個 partition 只由消費者群組的一個成員讀取。只有一個 partition 時，第二個成員無事可做，lag 持續增加。有兩個 partition，消費者群組就能追上。
preset-consumer-falls-behind-comments = 一個成員處理一筆訊息要 25 ms，每秒能處理 40 筆。生產者每秒寫入 60 筆。 | 改為 partitions=2，消費者群組就能追上 | 沒有 partition 可以分給它
preset-retention-deletes-unread-title = 保留期限一到，消費者還沒讀的訊息也會被刪除嗎？
preset-retention-deletes-unread-summary = 會，保留政策不等消費者。已提交 offset 因此超出範圍，由 auto.offset.reset 決定從哪裡繼續。設為 earliest，消費者群組跳過已刪除的訊息；設為 latest，連剩下的也跳過。
preset-retention-deletes-unread-comments = 這裡訊息保留 20 s，預設是 7 天。兩個消費者群組離線的時間都比這更長。 | 預設是 latest | 超過保留期限而被刪除的訊息 | 再加上當時還在的訊息
preset-retries-reorder-title = 重試會打亂訊息的順序嗎？
preset-retries-reorder-summary = 會，前提是沒有冪等性且有多個傳輸中的請求：較早的批次等待重試時，較晚的批次先進入了日誌。有了冪等性，leader 會拒絕序號不連續的批次。
preset-retries-reorder-comments = 每個生產者傳送兩個批次。第一個因副本不足被拒絕。第二個恰好在最小值調低之後抵達。 | 冪等：從 3.0 起是預設值
preset-clients-reorder-title = 哪些用戶端在預設設定下會讓訊息亂序？
preset-clients-reorder-summary = 那些重試卻不使用冪等性的用戶端，例如 librdkafka。Java 生產者和 franz-go 預設是冪等的，能保持 partition 內的順序。請設定 enable.idempotence=true。
preset-clients-reorder-comments = 三種用戶端，各自使用預設值。每個用戶端的第一個批次被拒絕，第二個沒有。 | Python 和 Go 的 confluent-kafka 也以它為基礎
preset-exactly-once-title = 應用程式中途崩潰，還是恰好一次嗎？
preset-exactly-once-summary = 是的，只要輸出和 offset 在同一個交易中。應用程式確實會重複處理一些訊息，但它們第一次的輸出已被中止，所以使用 read_committed 的消費者對每個結果只讀到一次。
preset-exactly-once-comments = 一個成員讀取 orders，寫入 invoices。它在寫入之後、提交之前崩潰。 | 輸出和 offset 共用一個交易。拿掉這個 id，invoices 就會重複寫入。
preset-open-transaction-title = 消費者讀不到訊息，lag 卻是 0，為什麼？
preset-open-transaction-summary = 有一個交易尚未結束。使用 read_committed 的消費者停在最後穩定 offset，其他生產者的訊息也讀不到。協調器中止該交易後，它才會繼續。
preset-open-transaction-comments = 一個生產者在交易中崩潰。另一個不使用交易，繼續寫入。 | 逾時預設是 60 s。 | Java 的預設值 | 逾時之後由協調器中止
preset-zombie-producer-title = 為什麼會收到 ProducerFencedException？
preset-zombie-producer-summary = 另一個生產者用同一個 transactional.id 啟動了。這會中止未結束的交易並提高 epoch，舊生產者既不能寫入也不能提交，只能關閉。
preset-zombie-producer-comments = 一個生產者在交易中卡住。它的繼任者用同一個 transactional.id 啟動。 | 只有繼任者的訊息
preset-coordinator-crashes-in-commit-title = 交易協調器崩潰，我的提交會遺失嗎？
preset-coordinator-crashes-in-commit-summary = 不會。提交返回之前，決定已經寫入 __transaction_state，下一個協調器會重新傳送標記。在此之前，消費者可能在一個 partition 看到該交易，在另一個 partition 卻看不到。
preset-coordinator-crashes-in-commit-comments = 一個交易寫入兩個 partition。它的協調器 broker 3 連不上其中一個，隨後崩潰。 | 任何標記寫入之前就已成功 | 下一個協調器重新傳送所有標記
preset-lost-marker-title = unclean 選舉之後，交易為什麼一直懸置？
preset-lost-marker-summary = 新 leader 有該交易的訊息，卻沒有它的提交標記。在協調器看來交易已經結束，所以不會逾時。在維運人員中止它之前，使用 read_committed 的消費者都無法越過它。
preset-lost-marker-comments = broker 2 有一個交易的訊息，卻沒有它的標記。隨後它在 unclean 選舉中當選。 | 早已超過逾時時間
preset-late-commit-title = 使用 read_committed 的消費者會看到我中止的訊息嗎？
preset-late-commit-summary = 在交易的版本 1 中會：一次提交的遲到複本也會提交下一個交易。版本 2 讓每個交易有自己的 epoch，它需要 4.0 以上的 broker 和同樣支援它的用戶端。
preset-late-commit-comments = 一次提交被延遲，於是重送。第一份在下一個交易期間抵達。 | 改為 2（從 4.0 起的預設值），它就會被拒絕
preset-abort-does-not-rewind-title = 我中止了交易，為什麼它的輸入沒有被重新處理？
preset-abort-does-not-rewind-summary = 中止會捨棄輸出和 offset，但不會讓消費者退回。下一次提交就越過了那些輸入。每次中止之後，請 seek 到已提交 offset。
preset-abort-does-not-rewind-comments = 一個成員中止了一個交易，然後繼續讀取。 | 改為 rewind=true，它會在中止後退回
preset-moving-replicas-title = 把 partition 搬到另一個 broker 時，寫入會中斷嗎？
preset-moving-replicas-summary = 不會。新副本先以第四個副本的身分複製日誌，等它加入 ISR，舊副本才離開。這裡舊副本是 leader，所以會選出新的 leader。
preset-moving-replicas-comments = broker 4 是新加入的。不搬移 partition，它就一個 partition 也沒有。 | 每秒 500 kB | broker 4 複製日誌期間有四個副本 | 然後 broker 1 交出 leader，刪除自己的副本
preset-drained-too-early-title = 排空（drain）下一個節點時，寫入為什麼中斷了？
preset-drained-too-early-summary = broker 2 已經恢復執行，但還在複製它錯過的訊息。broker 3 一停，就只剩一個同步副本。等所有 partition 的副本都已同步，再排空下一個節點。
preset-drained-too-early-comments = 逐一排空節點。前一個剛恢復執行，還沒有同步，就輪到了下一個。 | 複製錯過的訊息需要一段時間 | 改到 35s，寫入就不用等待
preset-two-replicas-minimum-two-title = 兩個副本，min.insync.replicas=2，一個 broker 離線：為什麼寫不進去？
preset-two-replicas-minimum-two-summary = min.insync.replicas=2 要求兩個副本都同步，所以一個 broker 離線就無法寫入。請用三個副本。
preset-two-replicas-minimum-two-comments = NotEnoughReplicasException: Messages are rejected since there are fewer in-sync replicas than required. | 只剩一個副本，而要求是兩個
preset-minimum-above-replicas-title = broker 都在線，為什麼每次寫入都被拒絕？
preset-minimum-above-replicas-summary = topic 只有一個副本，而 min.insync.replicas 要求兩個。在 3.6 以前，Kafka 會拒絕 acks=all 的寫入。從 3.7 起，要求的數量不會超過 topic 的副本數。
preset-minimum-above-replicas-comments = 所有 broker 都在線，但 topic 的副本數少於 min.insync.replicas。 | 總共只有一個副本，所以一個就夠
preset-after-append-title = NotEnoughReplicasAfterAppend：訊息寫進去了嗎？
preset-after-append-summary = 寫進去了。leader 已經寫入，之後仍可能提交。所以重試可能重複寫入，除非生產者是冪等的。
preset-after-append-comments = NotEnoughReplicasAfterAppendException: Messages are written to the log, but to fewer in-sync replicas than required. | leader 把它們寫入日誌，並等待 follower，直到它們離開 ISR | 生產者收到錯誤，而訊息已經寫入 | leader 會等到第二個副本也有這些訊息
preset-acks-all-waits-for-isr-title = acks=all 等的是 min.insync.replicas，還是所有副本？
preset-acks-all-waits-for-isr-summary = 等每個同步副本，這裡是三個。min.insync.replicas 只決定同步副本少到幾個時拒絕寫入。
preset-acks-all-waits-for-isr-comments = broker 1 和 2 有全部訊息。對 min.insync.replicas=2 來說，這樣夠嗎？ | 它還會在 ISR 裡留一段時間，寫入都要等它 | 不再有人等 broker 3
preset-leader-crashed-title = leader 崩潰了，多久之後才能寫入？
preset-leader-crashed-summary = 預設約 9 s：超過 broker.session.timeout.ms 沒有心跳，控制器才選出新的 leader。正常關閉時不用等。
preset-leader-crashed-comments = 控制器看不到崩潰。它會等心跳，直到超過 broker.session.timeout.ms。 | 預設值 | 正常關閉：先選出下一個 leader | 它已離線，所有寫入都在等
preset-controller-crashed-title = 活躍控制器崩潰了，什麼會停下來？
preset-controller-crashed-summary = 選舉和 ISR 變更會停下來，直到另一個控制器接管，約 3 s。寫入繼續進行。但在此期間崩潰的 broker，要比平時更晚才被替換。
preset-controller-crashed-comments = 三個控制器選出一個活躍控制器。生產者和消費者不需要它，但沒有它，崩潰的 leader 就不會被替換。 | 約 3 s 後由另一個控制器接管 | 新的活躍控制器為每個 broker 建立了新 session
preset-no-fsync-title = Kafka 不會每筆訊息都 flush 到磁碟：會遺失已確認的訊息嗎？
preset-no-fsync-summary = 只有所有同步副本同時斷電時才會。只有一個 broker 斷電時，它會從其他副本複製遺失的部分。
preset-no-fsync-comments = Kafka 確認訊息時，訊息還沒有寫到磁碟。斷電會失去什麼？ | 它的日誌是空的，從新的 leader 複製全部訊息 | 沒有副本可以複製了
preset-rolling-restart-title = 怎樣重新啟動所有 broker，又不讓寫入被拒絕？
preset-rolling-restart-summary = 等前一個 broker 回到 ISR，再重新啟動下一個。這裡前一個啟動 5 s 後就重新啟動下一個，所以寫入被拒絕。
preset-rolling-restart-comments = 執行中的 broker 不一定已同步：舊的 session 要先結束，然後它才能追上。 | 去掉 wait=5s，就會等前一個恢復同步
preset-restart-with-two-replicas-title = 為什麼重新啟動時一個 topic 中斷，另一個卻沒有？
preset-restart-with-two-replicas-summary = 前一個 broker 恢復同步後才重新啟動下一個。對有三個副本的 topic，這就夠了；另一個 topic 只有兩個副本，兩個都必須同步。
preset-restart-with-two-replicas-comments = 前一個 broker 恢復同步後，才重新啟動下一個。 | 沒有多餘的副本
preset-one-slow-disk-title = 只有一顆磁碟慢，為什麼寫入全都變慢？
preset-one-slow-disk-summary = broker 2 不是任何 partition 的 leader，但 acks=all 的生產者都要等它的磁碟寫完。直到它慢得離開 ISR，寫入才恢復。
preset-one-slow-disk-comments = 只有 broker 2 的磁碟慢。它不是任何 partition 的 leader，生產者卻都要等它。 | 不等待 follower | 現在一次寫入超過 replica.lag.time.max.ms。broker 2 離開 ISR，此後不再有寫入等待它。
preset-producer-knows-old-leader-title = 生產者為什麼一直寫入舊 leader？
preset-producer-knows-old-leader-summary = 舊 leader 連不上控制器。生產者沒有連接其他 broker，只能向它詢問誰是 leader。acks=1 時，寫入那裡的訊息都得到確認，卻全部遺失。
preset-producer-knows-old-leader-comments = 生產者只連接著 leader，所以向它詢問誰是 leader。 | broker 2 在 13.5 s 當選。鏈路恢復之前，broker 1 和生產者都不知道：這期間寫入的訊息被截斷。
preset-idle-producer-knows-old-leader-title = 閒置的生產者為什麼不知道新 leader？
preset-idle-producer-knows-old-leader-summary = 其他 broker 先後出了故障，閒置的生產者只剩與 leader 的連線。隨後這個 leader 連不上控制器，被另一個取代。生產者仍向它詢問中繼資料；acks=1 時，寫入那裡的訊息都得到確認，卻全部遺失。
preset-idle-producer-knows-old-leader-comments = 閒置的生產者連接著 leader，以及之前詢問過中繼資料的一個 broker，這裡是 2 或 3。兩者都出過故障之後，就只剩與 leader 的連線。 | 比 request.timeout.ms 長，所以生產者中斷連線 | broker 1 確認了它們，而它已不是 leader
preset-isr-flapping-title = ISR 為什麼反覆縮小又擴大？
preset-isr-flapping-summary = broker 3 一再暫停，每次都超過 replica.lag.time.max.ms。每次它都離開 ISR，追上之後重新加入。
preset-isr-flapping-comments = broker 3 一再暫停，就像長時間的垃圾回收。 | 超過 replica.lag.time.max.ms | 三次離開 ISR，三次重新加入
preset-endless-rolling-restart-title = 滾動重新啟動為什麼一直不結束？
preset-endless-rolling-restart-summary = 前一個 broker 恢復同步後，才會重新啟動下一個。broker 1 一直沒有恢復：生產者寫入得比它複製得快。
preset-endless-rolling-restart-comments = operator 回報「Pod kafka-1 is currently not rollable」。它在等什麼？ | 每秒 1 MB | 低於生產者的寫入速度 | 每次都等前一個恢復同步 | broker 1 一直追不上， | 所以 broker 2 一直沒有重新啟動
preset-fenced-by-pause-title = broker 還在執行，為什麼被隔離（fenced）？
preset-fenced-by-pause-summary = 它暫停的時間超過 broker.session.timeout.ms，沒有傳送心跳。所以控制器把它隔離，並選出另一個 leader。
preset-fenced-by-pause-comments = broker 1 沒有崩潰，只是暫停的時間超過 broker.session.timeout.ms。 | 預設值 | 被隔離：它離開 ISR，另一個 broker 當選 | 恢復後成為 follower
preset-uneven-leaders-title = broker 重新啟動之後，為什麼不再是任何 partition 的 leader？
preset-uneven-leaders-summary = 它的 partition 已由其他 broker 擔任 leader。Kafka 會在下一次檢查時交還，預設每 5 分鐘一次：leader.imbalance.check.interval.seconds。
preset-uneven-leaders-comments = 每個 broker 擔任六個 partition 中兩個的 leader，直到 broker 1 重新啟動。 | 預設每 5 分鐘一次 | 恢復後是全部六個 partition 的 follower
preset-two-data-centres-title = 兩個資料中心：要幾個副本，min.insync.replicas 設為多少？
preset-two-data-centres-summary = 每個資料中心兩個副本，min.insync.replicas 設為 3：這樣兩邊都有全部已確認的訊息。但其中一個離線時無法寫入，只有第三個資料中心才能避免。
preset-two-data-centres-comments = broker 1 和 2 在一個資料中心，3 和 4 在另一個。 | 資料中心之間的連線中斷， | 然後第一個資料中心離線 | 第三個副本在另一個資料中心 | 最新的訊息只在一個資料中心 | 等待第一個資料中心
preset-three-zones-title = 三個可用區：其中一個故障會怎樣？
preset-three-zones-summary = 每個可用區是一個機架，各有一個副本和一個控制器。一個可用區斷電後，沒有訊息遺失，但部分寫入要等 30 s，直到請求逾時。
preset-three-zones-comments = 三個可用區，各有兩個 broker 和一個控制器。Kafka 把可用區稱為機架。 | Kafka 在每個可用區為每個 partition 放一個副本。 | 另外兩個可用區就夠了
preset-two-zones-title = 兩個可用區：為什麼要看是哪一個故障？
preset-two-zones-summary = 每個可用區是一個機架，各有兩個副本。只有一個控制器的可用區故障時，寫入可以繼續；有兩個控制器的可用區故障時，就選不出 leader。
preset-two-zones-comments = 兩個可用區。三個控制器中，總有兩個在同一個可用區。 | 多數控制器還在 | 剩下的控制器不到半數 | 沒有控制器能選出 broker 3
preset-raised-minimum-title = 調高 min.insync.replicas，Kafka 4.3 會遺失訊息
preset-raised-minimum-summary = leader 同時得知最小值調高、一個 follower 離開了 ISR。有一瞬間舊的最小值仍然有效，leader 確認了其他 broker 都沒有的訊息。
preset-raised-minimum-comments = 調高 min.insync.replicas 時，一個 follower 正好離開 ISR，leader 同時得知這兩件事。 | leader 還不知道 | 在 12 s 得到確認：leader 先得知 ISR 變小，最小值還是舊的 | 它仍可當選 leader，卻沒有這些訊息
preset-removed-replica-title = Kafka 4.3 中，空的副本當選 leader
preset-removed-replica-summary = partition 移到單一 broker，後來又加回一個已刪除資料的副本。控制器仍認為這個副本有資格當選，於是選它為 leader，全部訊息遺失。
preset-removed-replica-comments = 最小值為 2 的 partition 移到單一 broker，原來的副本仍有資格當選。 | broker 1 到 3 刪除資料 | 加回 broker 1 時它已離線 | 它的日誌是空的，卻當選 leader
preset-article-example-title = 兩個 broker 先後崩潰並恢復
preset-article-example-summary = 一個 partition、三個 broker。先是 follower 崩潰，然後是 leader，最後兩者都恢復。ISR 由 [1,2,3] 變成 [1,3]、[3]、[2,3]，最後復原。
preset-article-example-comments = 一個 partition，副本在 broker 1、2、3 上。broker 1 是 leader，其他兩個複製它的日誌。 | follower 崩潰：ISR 縮小為 [1,3] | leader 崩潰：broker 3 接任，ISR 是 [3] | 從 broker 3 複製缺少的訊息：ISR 是 [2,3] | 以 follower 身分恢復
preset-sync-vs-async-title = acks=all、acks=1 與 acks=0 的比較
preset-sync-vs-async-summary = leader 崩潰時，有些訊息還沒複製到 follower。不等 follower 確認的生產者會遺失這些訊息。
preset-sync-vs-async-comments = 三個生產者寫入同一個 partition。它們各自等待誰確認？ | 等待所有同步副本 | 等待 leader | 不等待任何副本 | follower 有一秒沒有複製， | leader 崩潰時，有些訊息只有它有， | 接任的 follower 沒有這些訊息 | 必須先截斷自己日誌的末尾，才能成為 follower
preset-lagging-follower-title = follower 落後、離開 ISR，然後重新加入
preset-lagging-follower-summary = 一個 follower 暫時無法連到 leader。高水位會等它，直到超過 replica.lag.time.max.ms，它才離開 ISR。
preset-lagging-follower-comments = broker 3 在執行，但它的請求有一段時間到不了 leader。 | 起初 acks=all 等待 broker 3，高水位停住。五秒後，leader 把它移出 ISR。鏈路恢復後，它追上並重新加入。
preset-min-insync-replicas-title = 同步副本少於 min.insync.replicas 時無法寫入
preset-min-insync-replicas-summary = 只剩一個同步副本時，acks=all 被拒絕。acks=1 仍可寫入，但第二個副本恢復同步之前，消費者看不到這些訊息。
preset-min-insync-replicas-comments = acks=all 的寫入需要兩個同步副本，不足時被拒絕。 | 它離開 ISR 之前，acks=all 一直等它 | 只剩一個副本：strict 被拒絕，loose 沒有 | loose 的訊息已寫入 leader 的日誌，但消費者看不到：高水位停住。又有兩個副本：寫入成功，之前看不到的訊息也出現了
preset-all-replicas-die-title = 所有副本都崩潰：等待，還是接受資料遺失？
preset-all-replicas-die-summary = 兩個 topic 遭遇同樣的故障。一個等待最後的同步副本，沒有遺失訊息；另一個允許 unclean 選舉，恢復較快，但會遺失訊息。
preset-all-replicas-die-comments = 兩個 topic 遭遇同樣的故障。一個等待有全部訊息的副本，另一個讓最先恢復的副本當選 leader。 | 最後一個同步副本：兩個 topic 都沒有 leader | 它少了 12 秒的訊息，仍然當選 quick 的 leader | 它有全部訊息，當選 safe 的 leader
preset-five-brokers-title = 五個 broker 上的十個 partition
preset-five-brokers-summary = leader 平均分布。一個 broker 崩潰，約三秒後，由它擔任 leader 的 partition 換到其他 broker；它恢復並追上之後再換回來。
preset-five-brokers-comments = 十個 partition，各有三個副本，分布在五個 broker 上：每個 broker 領導兩個。 | 它的 partition 由已同步的 follower 接任 leader | 以 follower 身分恢復，十秒之內重新成為 leader
preset-compare-title = ISR、quorum 與主從複製的比較
preset-compare-summary = 先是一個 follower 變慢，然後 leader 崩潰時有些訊息還沒複製，最後只剩一個副本。這裡用 Kafka 執行；開啟「比較」可以看到其他方案。
preset-compare-comments = 哪種複製方案更合適？`highwater compare` 還會用其他方案執行這份腳本。 | 一個副本很慢：等待所有副本的方案也會一樣慢。 | leader 崩潰時，有些訊息只有它有：不等待其他副本的方案會遺失這些訊息。 | 只剩一個副本。Raft 需要過半數，只能停下；min.insync.replicas 允許時，Kafka 可以繼續。
preset-defaults-title = Kafka 預設的副本數和 acks
preset-defaults-summary = 預設情況下，topic 只有一個副本，生產者等待所有同步副本（3.0 起）。
preset-defaults-comments = topic plain 和生產者 web 什麼都沒有設定，會得到什麼？ | 一個副本，這是 Kafka 的預設值；通常用三個 | acks=1：leader 確認就夠了 | acks=all 等待 follower
preset-read-from-follower-title = 消費者可以從 follower 讀取
preset-read-from-follower-summary = 兩個消費者都連不到 leader。從同機架副本讀取的那個可以繼續，另一個停住。
preset-read-from-follower-comments = 消費者從 leader 讀取；叢集允許時，也可以從同機架的副本讀取。 | 從 broker 2 讀取（Kafka 2.4 起） | 從 leader 讀取，和文章說的一樣
preset-election-by-assignment-title = Kafka 不會選日誌最新的副本
preset-election-by-assignment-summary = 兩個 follower 都已同步，其中一個多五筆訊息。Kafka 選分配順序中的第一個副本，不比較日誌，所以這五筆遺失。
preset-election-by-assignment-comments = 兩個 follower 都已同步。broker 3 有五筆訊息，broker 2 還沒有複製。 | broker 3 複製了，broker 2 沒有 | 分配順序中的第一個同步副本
preset-election-by-recency-title = 如果 Kafka 選日誌最新的副本呢？
preset-election-by-recency-summary = 同樣的故障，按一些文章的說法選舉：日誌最長的同步 follower 當選 leader。這裡沒有遺失訊息，但沒有哪個版本的 Kafka 這樣做。
preset-election-by-recency-comments = 文章中的規則，任何 Kafka 都沒有；去掉它，當選的是 broker 2 | 兩個 follower 都已同步。broker 3 有五筆訊息，broker 2 還沒有複製。 | broker 3 複製了，broker 2 沒有
preset-truncation-to-high-watermark-title = 截斷到高水位會遺失已確認的訊息
preset-truncation-to-high-watermark-summary = follower 還不知道一筆訊息已提交，就換了 leader，於是把這筆訊息截斷。之後它自己當選 leader，這筆訊息就遺失了。0.11 起，follower 會先向 leader 查詢該 epoch 的結束 offset，再決定從哪裡截斷。
preset-truncation-to-high-watermark-comments = broker 1 是控制器。一筆訊息剛提交，follower 就換了 leader。 | 三個副本都有，已提交，但 broker 2 和 4 還不知道 | broker 4 當選 leader；0.11 之前，broker 2 把日誌截斷到自己的高水位 1 | 這時 broker 2 還沒有重新複製這筆訊息 | 寫入 broker 2 | 它詢問 epoch 到哪裡結束 | broker 3 保留了自己的訊息，沒有任何檢查發現
preset-divergence-after-power-loss-title = 斷電後同一 offset 上有兩筆訊息
preset-divergence-after-power-loss-summary = 最後一個同步副本斷電，遺失一筆訊息，又在同一個 offset 寫入另一筆。另一個副本仍有前一筆，0.10.2 及以前會一直保留。0.11 起，它會詢問自己的 epoch 到哪裡結束，然後截斷。
preset-divergence-after-power-loss-comments = broker 1 是控制器。最後一個同步副本 broker 2 遺失一筆訊息，broker 3 還保留著。 | 兩邊都已 flush 到磁碟 | 訊息 1 只在記憶體中 | 最後一個同步副本 | 當選 leader，只有訊息 0 | offset 1 上的另一筆訊息 | 有訊息 0 和 1，高水位是 2 | 同一個 offset 上有兩筆訊息，一直如此 | 它詢問自己的 epoch 到哪裡結束
preset-logs-diverge-after-fast-elections-title = 連續兩次選舉後日誌不一致
preset-logs-diverge-after-fast-elections-summary = leader 換走又換回，舊 leader 卻沒有察覺。另一個副本查詢 epoch 時，回應裡只有 offset，因此它保留了 leader 從未有過的五筆訊息。2.0 起，回應中也有 epoch。
preset-logs-diverge-after-fast-elections-comments = leader 從 broker 2 換到 3 又換回來，broker 2 卻不知道。broker 1 是控制器。 | broker 2 當選 leader | broker 3 的 LEO 停在 10 | broker 2 收不到接下來的選舉結果 | broker 3 | broker 2
preset-follower-admitted-too-early-title = 缺少已提交訊息的 follower 加入 ISR
preset-follower-admitted-too-early-summary = 新 leader 還不知道舊 leader 提交到哪裡。缺少已提交訊息的 follower 加入 ISR，後來當選 leader。2.0.1 起，它必須先追到 leader epoch 的起點。
preset-follower-admitted-too-early-comments = 新 leader 讓缺少已提交訊息的 follower 加入 ISR。broker 1 是控制器。 | ISR 是 [2,3,5]；broker 4 恢復時有 0..5 | 6..9 已提交；broker 3 和 5 只知道高水位是 6 | 新 leader 不知道 broker 5 有什麼 | broker 4 從它那裡得不到訊息 | broker 4 已到達高水位，但沒有到 10
preset-unfenced-fetch-title = follower 向錯過兩次選舉的 broker 查詢 epoch
preset-unfenced-fetch-summary = broker 還不知道自己是新 leader，follower 就向它查詢 epoch 的結束 offset。它的日誌很快會被截斷，因此 follower 保留了其他副本都沒有的兩筆訊息。2.1 起，請求帶有 leader epoch，會被拒絕。
preset-unfenced-fetch-comments = broker 2 很晚才知道兩次選舉，broker 4 卻在這段期間向它拉取。broker 1 是控制器。 | broker 2 當選 leader，epoch 1 | broker 3 的 LEO 停在 5 | broker 4 的 LEO 停在 7 | broker 3 當選 leader，epoch 2；broker 2 和 4 還不知道 | 5..6 上的另外兩筆訊息 | broker 2 當選，epoch 3；broker 3 不知道，繼續執行 | broker 4 已詢問 broker 2 epoch 1 到哪裡結束，並在 20.1 s 拉取 | broker 2 先成為 broker 3 的 follower，然後才成為 leader
preset-consumer-crosses-truncation-title = unclean 選舉後，消費者漏讀訊息
preset-consumer-crosses-truncation-summary = unclean 選舉之後，消費者已讀過的 offset 上換成了別的訊息。2.3 起，消費者會詢問自己的 epoch 到哪裡結束，並退回去。更早的消費者繼續往後讀，漏掉這些訊息。
preset-consumer-crosses-truncation-comments = 消費者讀過的訊息遺失，同樣的 offset 上換成了別的訊息。它會讀到嗎？ | broker 3 的 LEO 停在 5 | 消費者暫時斷線 | broker 3 當選 leader，少了五筆訊息 | 5..14，屬於新的 epoch | 它從 10 繼續，沒有讀到 5..9 | 它詢問自己的 epoch 到哪裡結束，並退回到 5
preset-high-watermark-forgets-proposed-member-title = leader 沒有等待 ISR 的新成員
preset-high-watermark-forgets-proposed-member-summary = ZooKeeper 已把一個 follower 加入 ISR，但 leader 還沒有收到回應，於是確認了新成員沒有的訊息。2.7 起，leader 也會等待自己提議的成員。
preset-high-watermark-forgets-proposed-member-comments = leader 2 把 broker 4 加入 ISR，但沒有收到 ZooKeeper 的回應。broker 1 是控制器。 | ISR 是 [2,3] | leader 收不到回應， | 也沒有 broker 收到控制器的請求 | broker 4 在 6.1 s 已加入 ISR，但不再收到訊息 | 改變 ZooKeeper 中的版本，所以 leader 第二次寫入被拒絕 | 它會等待 broker 4 嗎？ | ZooKeeper 中已是這樣，leader 還不知道 | 它在 ISR 中，所以不是 unclean 選舉
preset-fenced-broker-joins-isr-title = 被隔離的 broker 加入 ISR
preset-fenced-broker-joins-isr-summary = 剛啟動的 broker 在控制器解除隔離之前就開始拉取，leader 把它加入 ISR。它崩潰後仍留在 ISR 中，所以 acks=all 等待一個離線的 broker。3.3 起，被隔離的 broker 不能加入。
preset-fenced-broker-joins-isr-comments = 剛啟動的 broker 在控制器解除隔離之前就開始拉取。它這時可以加入 ISR 嗎？ | KRaft，在 3.2 中是預覽版 | 12 s 時註冊，處於隔離狀態，並立即開始拉取 | 在解除隔離之前 | 被隔離的 broker 加入了， | 在 ISR 中崩潰， | acks=all 便等待它 | 它不能加入
preset-stale-broker-joins-isr-title = 磁碟是空的 broker 加入 ISR
preset-stale-broker-joins-isr-summary = leader 請求把 follower 加入 ISR，但請求遲到了。這時 follower 已換了空磁碟重新啟動，卻仍被加入並當選 leader。3.5 起，請求帶有 broker epoch，控制器會拒絕。
preset-stale-broker-joins-isr-comments = leader 請求把 broker 2 加入 ISR。請求到達之前，broker 2 換了空磁碟重新啟動。 | ISR 是 [1] | 已解除隔離，但還不能拉取 | 6.1 s 時 broker 2 從 offset 5 開始拉取；把 ISR 改為 [1,2] 的請求滯留 | 更換它的磁碟 | 以新的 broker epoch 註冊，日誌是空的 | broker 2 被加入，儘管它的日誌已經是空的 | 被拒絕：請求中是舊的 broker epoch
preset-last-replica-standing-title = 最後一個同步副本斷電
preset-last-replica-standing-summary = 兩個在線上的副本有全部已提交的訊息，但 ISR 裡只有斷電的那個 broker。它再次當選 leader，其他副本也截斷了它遺失的訊息。有了 ELR（4.1），由那兩個副本之一接任。
preset-last-replica-standing-comments = 最後一個同步副本斷電，遺失了未 flush 到磁碟的訊息。 | 所有磁碟上都有 | 已提交，但只在記憶體中 | 遺失 7..9；broker 2 和 3 在執行，而且有這些訊息 | 它們有全部已提交的訊息 | partition 等待 broker 1
preset-last-known-leader-title = 所有副本都崩潰：最後已知的 leader 恢復
preset-last-known-leader-summary = 副本逐一崩潰。沒有 ELR 時，最後一個留在 ISR 中。有 ELR 時，崩潰過的副本都沒有資格，但最後已知的 leader 仍會當選，算作 unclean 選舉。
preset-last-known-leader-comments = 所有副本都崩潰，leader 最後。恢復的兩個都不是正常關閉。 | 只在 broker 1 的日誌中；高水位停在 3 | 崩潰之後它離開 ELR，不能當選 leader | 沒有副本有資格，但它是最後的 leader | 沒有 ELR 時，最後一個成員留在 ISR 中 | 儘管該 topic 禁止 unclean 選舉
preset-unclean-election-title = unclean 選舉不看誰的日誌最長
preset-unclean-election-summary = 唯一的同步副本崩潰。另外兩個副本中，分配順序靠前的當選 leader，儘管後一個的訊息更多。其他副本都依它的日誌截斷。
preset-unclean-election-comments = unclean 選舉選出分配順序中第一個在線上的副本，不管它的日誌有多短。 | broker 2 的 LEO 停在 50 | broker 3 的 LEO 停在 60 | 把日誌截斷到 50，成為 follower | 不是 broker 3，儘管它的日誌更長
preset-acks-1-no-failure-title = 沒有故障，acks=1 也會遺失訊息
preset-acks-1-no-failure-summary = leader 換回首選副本時，它還沒有複製最後一筆訊息。舊 leader 截斷了自己確認過的訊息。每個版本都是這樣。
preset-acks-1-no-failure-comments = 沒有任何故障。leader 切換回首選副本時，一筆已確認的訊息遺失。 | 重新加入 ISR，但現在 leader 是 broker 2 | broker 2 寫入並確認；broker 1 還沒有拉取 | broker 1 已同步，所以不是 unclean 選舉
preset-zombie-leader-title = 不知道自己已被取代的 leader
preset-zombie-leader-summary = 舊 leader 連不到控制器，繼續接受寫入。acks=1 的訊息確認後遺失；acks=all 的訊息一直等待，然後由生產者重新傳送給新 leader。
preset-zombie-leader-comments = leader 只與控制器斷線，不知道自己已被取代。 | 由舊 leader 寫入並確認， | 寫入但不會確認：已沒有副本向它拉取 | 重新傳送給新 leader
preset-high-watermark-after-election-title = 換 leader 之後，消費者一度讀不到最新訊息
preset-high-watermark-after-election-summary = 新 leader 有全部已提交的訊息，但還不知道最新的高水位。在 follower 向它拉取之前，新的消費者能看到的比別人讀過的少。2.2 起，leader 在這段期間不回傳最新的 offset。
preset-high-watermark-after-election-comments = 新 leader 有全部訊息，但高水位低於舊 leader。broker 1 是控制器。 | 已提交；follower 下次拉取時才知道 | 新 leader 不知道 broker 4 有什麼 | 低於消費者已讀到的位置 | 新的消費者暫時看不到 6..9 | 原來的消費者等待 | 最新的 offset 倒退， | 所以它讀到了啟動之前的訊息
preset-answer-mixes-epochs-title = 遲到的拉取回應混入了新 leader epoch 的訊息
preset-answer-mixes-epochs-summary = leader 的回應送出之前，它已被取代，日誌也已改寫。follower 把新 epoch 的批次寫在舊訊息之後，日誌從此不一致。4.0.1 起，它會忽略更新的批次。
preset-answer-mixes-epochs-comments = leader 回應很慢，而且送出時才從日誌中讀取訊息。 | broker 1 當選 leader | broker 2 的 LEO 停在 8 | broker 3 得到 8 和 9 | broker 3 留在舊的 epoch | 給 broker 3 的回應在 40 s 送出 | broker 2 當選 leader，沒有 8 和 9 | broker 1 把日誌截斷到 8，再複製這些訊息 | 先是舊 epoch 的 8 和 9，後面是新 epoch 的訊息 | 它忽略更新的 epoch 的批次
preset-retries-duplicate-title = 重試讓訊息重複
preset-retries-duplicate-summary = 寫入的回應遺失，生產者重新傳送。啟用冪等時，leader 能辨識重複的訊息；沒有冪等，日誌中就有兩份。
preset-retries-duplicate-comments = 回應遺失，生產者重新傳送。leader 能辨識嗎？ | 使用該版本的預設值 | 根據序號辨識 | 預設啟用冪等
preset-min-isr-freeze-title = 低於 min.insync.replicas 時，高水位停住
preset-min-isr-freeze-summary = 三個副本只剩一個。3.7 之前，acks=1 的訊息只存在這一個副本上，卻已提交並可讀。之後，第二個副本也有了，消費者才看得到。
preset-min-isr-freeze-comments = 低於 min.insync.replicas 時，最後一個副本上 acks=1 的訊息算已提交嗎？ | 它們被隔離，ISR 是 [1] | 被拒絕，然後重試 | 立即重新加入 ISR | 只有一個副本，卻已提交 | 高水位停住
preset-burst-empties-isr-title = 突發大量訊息讓所有 follower 離開 ISR
preset-burst-empties-isr-summary = 0.8.2 及以前，follower 最多落後 replica.lag.max.messages（4,000）筆。一批 5,000 筆訊息會讓所有 follower 暫時離開 ISR。0.9 起只看時間。
preset-burst-empties-isr-comments = 每次突發 5,000 筆訊息，follower 從不會長時間落後。 | 落後超過 replica.lag.max.messages：離開 ISR，又重新加入 | 只看時間
preset-slow-steady-follower-title = 慢而穩定的 follower 仍算同步
preset-slow-steady-follower-summary = follower 從未追到日誌末尾，但每次拉取都能追到上次拉取時的末尾。除非某次拉取耗時超過 replica.lag.time.max.ms，否則它不會離開 ISR。
preset-slow-steady-follower-comments = broker 2 總是慢一次拉取，但每次都能追到上次拉取時的日誌末尾。 | 一次拉取超過 replica.lag.time.max.ms | 它從未追到日誌末尾
preset-unclean-by-default-title = 舊版預設允許 unclean 選舉
preset-unclean-by-default-summary = 副本全部崩潰，少五筆訊息的那個先恢復。0.10.2 及以前，它立即當選 leader。0.11 起，partition 會等待最後的同步副本。
preset-unclean-by-default-comments = 所有副本都崩潰，最後的同步副本最後恢復。沒有人設定 unclean.leader.election.enable。 | 只在 broker 2 上 | 有 0..4 | 最先恢復的副本 | partition 等待 broker 2
preset-zookeeper-session-lost-title = broker 失去 ZooKeeper session
preset-zookeeper-session-lost-summary = leader 在執行，但 ZooKeeper 收不到它的心跳。session 過期後，另一個 broker 當選 leader。有了新的 session，它以 follower 身分恢復。
preset-zookeeper-session-lost-comments = broker 2 一直在執行和複製，但 ZooKeeper 收不到它的請求。 | 新的 session
preset-log-dir-failure-title = broker 的兩顆磁碟壞了一顆
preset-log-dir-failure-summary = 壞掉那顆磁碟上的 partition 少了一個副本，leader 換到其他 broker；另一顆磁碟不受影響。新磁碟在下次啟動後使用，資料從 leader 複製。1.0 之前，以及 3.7 之前的 KRaft，壞一顆磁碟整個 broker 就停止。
preset-log-dir-failure-comments = 每個 broker 三顆磁碟：d1 和 d2 放日誌，meta 放 metadata。orders/0 在 d1，orders/1 在 d2。 | 下次寫入時發現：orders/0 失去一個副本，並更換 leader | 空磁碟，下次啟動後使用 | 在這之前，它一直用另一顆磁碟領導 orders/1 | 複製 orders/0 的全部訊息，以及 orders/1 中缺少的訊息
preset-full-disk-title = 為什麼 broker 的磁碟一個接一個寫滿？
preset-full-disk-summary = 唯一的磁碟寫滿後，broker 會停止。下一個 leader 存的是同樣的訊息，所以很快也會停止。資料還在，騰出空間再啟動就能繼續使用。
preset-full-disk-comments = 各磁碟的空間不同，但每個副本需要的空間一樣多。 | 只騰出空間，broker 不會自己啟動。
preset-long-recovery-title = 為什麼 broker 崩潰後啟動這麼慢？
preset-long-recovery-summary = 崩潰後，broker 要先重讀最新的 segment 才能提供服務。如果中途被終止，就得從頭再來。正常關閉後則不必重讀。
preset-long-recovery-comments = 真實的磁碟更快，真實的日誌也更大。 | 正常關閉後不需要恢復。 | 存活探針等不及了，恢復從頭再來。
preset-throttled-move-title = 為什麼重新分配一直完成不了？
preset-throttled-move-summary = 限流值高於寫入速率，但 ISR 中的 follower 用掉了大部分。新副本只能用剩下的，於是越落越遠。
preset-throttled-move-comments = 每秒 1 MB | broker 2 佔用了 leader 限流中的 1 MB/s，留給 broker 3 的不夠。
preset-late-metadata-forgets-proposal-title = Kafka 4.3 用 acks=all 也會遺失訊息
preset-late-metadata-forgets-proposal-summary = 遲到的 metadata 讓 leader 丟掉一個未完成的 ISR 變更。控制器已把一個 follower 加入 ISR，leader 卻沒有等它就確認了訊息。接著 leader 崩潰，那個 follower 當選。在真正的 Kafka 4.3.0 叢集上重現過。
preset-late-metadata-forgets-proposal-comments = broker 1 的請求晚 1.4 s 到達控制器，所以縮小 ISR 的 metadata 比回應更晚到。 | 一秒後 leader 請求把 ISR 改為 [1,3]， | 再過 1.4 s 控制器才寫入 | 縮小寫入之後，leader 請求重新加入它 | leader 會等待 broker 2 嗎？ | 對控制器來說，broker 2 已回到 ISR | 它在 ISR 中，所以不是 unclean 選舉

## Settings of the script language, as the editor explains them

setting-min-insync-replicas = acks=all 的寫入至少需要多少個同步副本，否則拒絕
setting-unclean-leader-election-enable = ISR 中已無副本時，是否允許 ISR 之外的副本成為 leader（可能遺失訊息）
setting-unclean-leader-election-interval-ms = 控制器多久檢查一次沒有 leader、可以做 unclean 選舉的 partition
setting-default-replication-factor = topic 未指定副本數時採用的副本數
setting-num-partitions = topic 未指定 partition 數時採用的 partition 數
setting-broker-session-timeout-ms = 超過此時間沒有心跳的 broker 會被控制器隔離（fenced）
setting-auto-leader-rebalance-enable = 控制器是否自動把 leader 移回首選副本
setting-leader-imbalance-check-interval-seconds = 控制器多久檢查一次是否要把 leader 移回首選副本
setting-leader-imbalance-per-broker-percentage = 以某個 broker 為首選 leader 的 partition 中，由其他 broker 擔任 leader 的超過此百分比時，才移回
setting-tick-time = session 在此時間的整數倍時過期
setting-controller-quorum-append-linger-ms = metadata 變更在提交前等待其他變更的時間
setting-controller-quorum-fetch-timeout-ms = 控制器多久聯絡不上活躍控制器就要求選舉
setting-controller-quorum-election-timeout-ms = 活躍控制器的選舉至少經過多久才會重來；最多為其兩倍
setting-controller-quorum-election-backoff-max-ms = 兩次活躍控制器選舉之間的最長間隔
setting-controller-quorum-request-timeout-ms = 控制器等待另一個控制器回應的時間
setting-replica-lag-time-max-ms = follower 超過此時間未追上 leader 就離開 ISR
setting-replica-lag-max-messages = follower 尚未拉取的訊息超過此數就離開 ISR（到 0.8.2 為止）
setting-replica-fetch-wait-max-ms = 沒有新訊息時，leader 可以讓 follower 的拉取請求等待多久
setting-replica-fetch-min-bytes = 累積到這麼多位元組，leader 才回應 follower 的拉取請求
setting-replica-fetch-max-bytes = follower 一次拉取中單一 partition 的最大位元組數
setting-replica-fetch-response-max-bytes = follower 一次拉取中所有 partition 合計的最大位元組數
setting-replica-fetch-backoff-ms = 拉取失敗後 follower 暫停該 partition 多久
setting-num-replica-fetchers = follower 從每個 leader 拉取所用的連線數
setting-num-io-threads = broker 同時處理的請求數
setting-replica-socket-timeout-ms = follower 等待建立連線的最長時間。這裡的連線要麼立即建立，要麼失敗。不得小於 `replica.fetch.wait.max.ms`
setting-request-timeout-ms = 用戶端等待回應的最長時間；leader 等待 follower 也是這麼久
setting-replica-high-watermark-checkpoint-interval-ms = broker 多久把高水位寫入磁碟一次
setting-log-flush-interval-messages = 日誌累積這麼多筆訊息後 flush 到磁碟；預設由作業系統決定
setting-flush-messages = 該 topic 的日誌累積這麼多筆訊息後 flush 到磁碟
setting-log-flush-interval-ms = 日誌中的訊息在記憶體中停留超過此時間就 flush 到磁碟。broker 每隔 `log.flush.scheduler.interval.ms` 檢查一次，預設從不
setting-flush-ms = 該 topic 日誌中的訊息在記憶體中停留超過此時間就 flush 到磁碟。broker 每隔 `log.flush.scheduler.interval.ms` 檢查一次，預設從不
setting-log-flush-scheduler-interval-ms = broker 多久檢查一次哪些日誌要按 `flush.ms` flush 到磁碟；預設從不
setting-log-flush-offset-checkpoint-interval-ms = broker 多久寫入一次復原點。即使日誌目錄是空的，broker 也能由此發現磁碟故障
setting-log-cleaner-backoff-ms = 日誌清理執行緒多久查看一次各個日誌目錄。即使磁碟上沒有寫入，broker 也能由此發現它的故障。Highwater 不清理日誌
setting-log-dirs = broker 的日誌目錄，例如 d1,d2。每個目錄是一顆可以單獨故障的磁碟。新副本放到副本最少的目錄
setting-metadata-log-dir = metadata 日誌所在的目錄，預設為 `log.dirs` 的第一個。沒有它，broker 無法執行
setting-log-dir-failure-timeout-ms = broker 超過此時間無法向控制器回報日誌目錄故障，就會停止
setting-broker-heartbeat-interval-ms = broker 多久向控制器傳送一次心跳
setting-zookeeper-session-timeout-ms = ZooKeeper 超過此時間沒有收到 broker 的請求，就結束它的 session
setting-controlled-shutdown-max-retries = broker 停止時向控制器請求正常關閉的次數
setting-controlled-shutdown-retry-backoff-ms = broker 再次請求之前等待的時間
setting-controlled-shutdown-enable = broker 停止時是否先移交它領導的 partition
setting-broker-rack = broker 或控制器所在的機架（可用區）；副本會分散到不同機架
setting-replica-selector-class = 消費者從哪裡讀取：leader，或與其同機架的副本
setting-acks = 寫入等待哪些副本確認：都不等（0）、leader（1）、所有同步副本（all）
setting-enable-idempotence = 為批次編號，重試不會寫入重複訊息；需要 acks=all
setting-batch-size = 批次達到這麼多位元組即傳送
setting-linger-ms = 未滿的批次等待更多訊息的時間
setting-max-in-flight-requests-per-connection = 每個連線上允許未回應的請求數
setting-retries = 生產者重試失敗批次的次數
setting-retry-backoff-ms = 首次重試前的等待時間，之後每次加倍
setting-retry-backoff-max-ms = 重試前等待時間的上限
setting-reconnect-backoff-ms = 重新連線前的等待時間，每次失敗加倍
setting-reconnect-backoff-max-ms = 重新連線前等待時間的上限
setting-delivery-timeout-ms = 訊息超過此時間（含重試）未被確認即算失敗
setting-max-block-ms = send() 等待緩衝空間或 metadata 的最長時間
setting-buffer-memory = 等待傳送的訊息可占用的位元組數
setting-metadata-max-age-ms = 即使沒有錯誤，也在此時間後更新 metadata
setting-metadata-max-idle-interval-ms = 控制器每隔多久在 metadata 日誌加入一個空項目，每個 broker 都會把它寫入磁碟；0 表示從不
setting-metadata-recovery-strategy = 已知的 broker 都無法連線時，用戶端是否重新連線到 bootstrap broker
setting-auto-offset-reset = 消費者的位置無效時從哪裡繼續
setting-isolation-level = read_committed 只讀到最後穩定 offset，並跳過已中止的訊息
setting-transactional-id = 讓生產者在交易中寫入。使用相同 id 的新生產者會隔離舊生產者
setting-transaction-timeout-ms = 交易開啟的時間超過此值，協調器就會中止它
setting-transaction-interval = 應用程式在交易的第一筆訊息之後多久提交；腳本自行開始或提交交易時不適用
setting-input = 消費者群組的某個成員：它每處理一筆訊息，這個生產者就寫入一筆
setting-rewind = 交易中止後，成員是否回到該交易的輸入；Kafka 不會替它這樣做
setting-transaction-state-log-replication-factor = __transaction_state 的副本數。broker 少於此數時，交易無法開始
setting-transaction-state-log-num-partitions = __transaction_state 的 partition 數；只模擬存放交易 id 的 partition
setting-transaction-state-log-min-isr = __transaction_state 的 min.insync.replicas
setting-transaction-abort-timed-out-transaction-cleanup-interval-ms = 協調器多久檢查一次逾時的交易
setting-transaction-partition-verification-enable = leader 在 partition 中開啟交易之前先詢問協調器（KIP-890）
setting-transaction-version = 2：每個交易都有自己的生產者 epoch，遲到的請求不會混入下一個交易（KIP-890）
setting-transactions-bump-epochs = 交易結束時提高生產者的 epoch（transaction.version=2）
setting-markers-are-sent-again = 新協調器為每個已決定的交易傳送標記
setting-groups-fence-transactions = 被取代的成員不能在交易中提交 offset，未決的 offset 會讓下一個成員等待（KIP-447）
setting-fetch-min-bytes = 累積到這麼多位元組，broker 才回應拉取請求
setting-fetch-max-wait-ms = broker 最多可以讓拉取請求等待多久
setting-fetch-max-bytes = 一次拉取的最大位元組數
setting-max-partition-fetch-bytes = 一次拉取中單一 partition 的最大位元組數
setting-client-rack = 消費者所在機架，用於就近讀取副本
setting-replication-factor = 每個 partition 的副本數；由 Kafka 的規則選擇 broker
setting-partitions = partition 數
setting-replicas = 每個 partition 的 broker，首選 leader 在前：[1,2,3] 或 [[1,2,3],[2,3,1]]
setting-topic = topic；只有一個時可省略
setting-partition = 使用哪個 partition；預設使用所有 partition
setting-rate = 單位時間的訊息數，例如 100/s 或 30/m；不寫則生產者只在 `produce` 時傳送
setting-count = 按該速率總共傳送的訊息數
setting-start = 消費者從哪裡開始：offset 0，或最新的 offset
setting-record-size = 每筆訊息的位元組數
setting-log-load-time = broker 啟動時載入日誌所需的時間
setting-log-recovery-rate = 非正常關閉後，每個執行緒重讀日誌的速度，如 100MB/s；預設不耗時
setting-num-recovery-threads-per-data-dir = 每個目錄同時恢復多少個日誌，速度各為 `log.recovery.rate`
setting-disk-size = 每個日誌目錄可存放多少日誌，如 20MB；預設不限
setting-throttle = 為遷移限流，同 kafka-reassign-partitions.sh 的 --throttle
setting-leader-replication-throttled-rate = broker 上列出的副本傳送速率超過此值時，ISR 之外的 follower 得不到資料
setting-follower-replication-throttled-rate = broker 上列出的副本接收速率超過此值時，其中落後的副本不拉取
setting-leader-replication-throttled-replicas = 作為 leader 時被限流的副本
setting-follower-replication-throttled-replicas = 作為 follower 時被限流的副本
setting-power-loss-takes = 斷電時遺失哪些未 flush 到磁碟的訊息：some 隨機一部分，all 全部
setting-fetch-send-time = broker 傳送拉取回應所需的時間；傳送時才讀取訊息
setting-latency = 請求或回應單程所需的時間
setting-jitter = 隨機增加的延遲，每個請求或回應最多這麼久
setting-bandwidth = 每條鏈路的頻寬，例如 1MB/s；預設不限
setting-wait = 何時重新啟動下一個 broker：上一個恢復同步之後，或上一個啟動後經過這段時間
setting-by = 每次重新啟動一個 broker，還是同一機架的所有 broker
setting-eligible-leader-replicas-version = 1：低於 min.insync.replicas 時離開 ISR 的副本仍有資格當 leader（KIP-966）

## Switches between rules (feature NAME=off)

setting-eligible-leader-replicas = 低於 min.insync.replicas 時離開 ISR 的副本仍有資格當 leader（KIP-966）
setting-maximal-isr = leader 只是提議加入 ISR 的副本，高水位也會等待（KIP-497）
setting-pending-shrink-counts-old-isr = 將要離開 ISR 的副本，在控制器同意之前仍然計入（KIP-497）
setting-high-watermark-waits-for-caught-up = 高水位等待 ISR 之外已追上的副本（KAFKA-4485）
setting-high-watermark-frozen-below-min-isr = ISR 小於 min.insync.replicas 時，高水位停住（KIP-966）
setting-at-log-end-is-in-sync = 位於 leader 日誌末尾的 follower 永遠算同步
setting-isr-join-needs-epoch-start = follower 到達 leader epoch 起點後才能加入 ISR（KAFKA-7128）
setting-leader-checks-isr-members = leader 把 follower 納入 ISR 前先查看自己的 metadata（KIP-841）
setting-controller-checks-isr-members = 控制器檢查被提議的 ISR 的每個成員（KIP-841）
setting-isr-members-must-be-active = 被隔離或正在關閉的 broker 不得加入 ISR（KIP-841）
setting-isr-members-checked-by-epoch = 依 broker epoch 檢查 ISR 成員（KIP-903）
setting-registration-refused-while-session-lives = broker 重新啟動後，舊的 session 結束之前不能註冊
setting-registration-waits-for-session = 即使 broker 已被隔離，例如正常關閉之後，舊的 session 結束之前也不能註冊（4.0）
setting-new-controller-skips-fenced = 新的控制器只為未被隔離的 broker 建立 session（KAFKA-19130）
setting-voters-ask-before-elections = 控制器在選舉前先互相詢問自己能否當選（KIP-996）
setting-leader-without-majority-resigns = 失去多數的活躍控制器會辭任（KAFKA-15489）
setting-replicas-have-directories = 控制器知道每個副本的日誌目錄（KIP-858）
setting-last-isr-member-stays-without-elr = 沒有 ELR 時，ISR 的最後一個成員留在其中
setting-unclean-leader-is-alone-in-isr = unclean 選舉之後，ISR 中只有新 leader
setting-new-leader-bumps-leader-epoch = 新 leader 使用新的 leader epoch
setting-losing-leader-bumps-leader-epoch = partition 失去 leader 時，leader epoch 也會增加
setting-dropping-replicas-bumps-leader-epoch = 移除副本時 leader epoch 增加，即使 leader 不變
setting-isr-change-keeps-leader-epoch = ISR 變更不改變 leader epoch（KAFKA-15021）
setting-elr-only-below-min-isr = ISR 足夠大時 ELR 為空（KIP-966）
setting-elr-keeps-its-members = ELR 的成員在後續變更中保留（KIP-966）
setting-elr-takes-only-who-leaves = 只有在同一次變更中離開 ISR 的副本才進入 ELR（KIP-966）
setting-unclean-shutdown-leaves-elr = 非正常關閉後返回的 broker 離開 ELR（KIP-966）
setting-last-known-leader-is-noted = 控制器會記下 partition 最後的 leader（KIP-966）
setting-last-known-leader-may-lead = ISR 與 ELR 都是空的時候，最後的 leader 可以再次當選（KIP-966）
setting-truncates-on-fetch = follower 在拉取時發現日誌不一致，就截斷（KIP-595）
setting-truncation-asks-own-epochs = follower 截斷前先在自己的日誌中查找 leader 給出的 epoch（KIP-279）
setting-starts-at-log-end = 有 leader epoch 的 follower 從日誌末尾而不是高水位開始（KIP-595）
setting-controller-checks-partition-epoch = 控制器拒絕基於 partition 舊狀態的提議
setting-unfencing-elects-leaders = 可任 leader 的 broker 解除隔離時，無 leader 的 partition 選出 leader
setting-duplicates-are-recognised = 冪等生產者已在日誌中的批次不再寫入
setting-ignores-newer-batches = follower 忽略比自己的 leader epoch 更新的批次（KAFKA-18723）
setting-reassignment-needs-added-only = 新增的副本都進入 ISR 後重新分配即完成（KAFKA-19975）
setting-exponential-backoff = 重試按指數退避（KIP-580）
setting-kraft = 控制器自己儲存 metadata 日誌；關閉時由 ZooKeeper 儲存，由某個 broker 擔任控制器（KIP-500）
setting-alter-partition = leader 向控制器申請 ISR 變更，而不是直接寫入 ZooKeeper（KIP-497）
setting-control-requests-carry-broker-epoch = broker 擔任的控制器發出的請求攜帶接收者的 broker epoch（KIP-380）
setting-isr-changes-are-notified = 把 ISR 寫入 ZooKeeper 的 leader 會通知控制器（0.9）
setting-elects-in-assignment-order = broker 擔任的控制器依副本分配順序而不是 ISR 順序選舉（0.8.2）
setting-takeover-removes-dead-replicas = broker 成為控制器時，把已停機的 broker 移出所有 ISR（2.3）
setting-isr-is-never-emptied = 使用 ZooKeeper 時，即使允許 unclean 選舉，最後一個成員也留在 ISR 中（1.1）
setting-lag-by-time-only = 只按時間判斷 follower 是否落後，不看 replica.lag.max.messages（KIP-16）
setting-caught-up-by-previous-fetch = 到達上次拉取時日誌末尾的 follower 視為當時已追上（KAFKA-4485）
setting-isr-checked-twice-a-lag = leader 每隔半個 replica.lag.time.max.ms 檢查一次有沒有落後的成員（0.10.2）
setting-min-isr-capped-by-replicas = min.insync.replicas 不會超過實際副本數（3.7）
setting-acks-all-waits-for-high-watermark = acks=all 等待高水位，而不是計數副本（0.8.2）
setting-acks-are-all-one-or-none = acks 只能是 0、1 或 all，不能是任意副本數（KAFKA-1697）
setting-leader-epoch-cache = 日誌會記下每個 leader epoch 的起點，所以 follower 不必截斷到高水位（KIP-101）
setting-epoch-entry-on-election = 新 leader 立即記下其 epoch 的起點，而不是等到第一筆訊息（KAFKA-7415）
setting-older-epoch-ends-at-first-entry = 比日誌中所有 epoch 都舊的 epoch，在日誌中第一個 epoch 的起點結束（2.0.1）
setting-requests-fenced-by-leader-epoch = 拉取請求帶有 leader epoch，處於其他 epoch 的 broker 會拒絕（KIP-320）
setting-consumers-check-positions = 消費者用新 leader 的日誌檢查自己的位置（KIP-320）
setting-latest-offset-waits-for-epoch-start = 高水位到達 epoch 起點前不回傳最新 offset（KIP-207）
setting-consumers-read-from-followers = 消費者可以從 follower 讀取（KIP-392）
setting-follows-anew-in-every-epoch = follower 在每個 leader epoch 重新開始（2.1）
setting-follows-anew-after-skipped-epoch = follower 至少在錯過某個 leader epoch 之後重新開始（2.0.1）
setting-survives-out-of-range = 日誌比 leader 長的 broker 截斷而不是停止（2.0.1）
setting-errors-name-the-leader = 錯誤回應同時告知目前的 leader（KIP-951）
setting-isr-in-ascending-order = leader 依升序提議 ISR，而不是依副本加入的順序（4.2）
setting-unclean-election-by-config = unclean.leader.election.enable 在 KRaft 中同樣生效（KAFKA-12670）
setting-last-known-leader-noted-on-loss = 控制器在失去 leader 時就記下它，而不是等到 ISR 是空的（KAFKA-19522）
setting-last-known-leader-must-be-acceptable = 最後的 leader 只有在可以擔任時才會再次當選；4.0 不做這項檢查
setting-heartbeats-time-out-within-session = 沒有回應的心跳在 session 結束前就被放棄（KAFKA-14392）
setting-heartbeats-time-out-after-interval = 心跳在一個間隔後被放棄；關閉時為半個 session 之後
setting-sessions-checked-periodically = 控制器定期檢查已結束的 session；關閉時立即發現
setting-commits-answer-metadata-fetches = 有多個控制器時，broker 立即得知變更；關閉時最多晚 500 ms（KIP-1166）
setting-lost-election-waits-for-timeout = 落選的控制器等到選舉逾時；關閉時等待一段隨機的退避時間
setting-producers-have-delivery-timeout = 批次在 delivery.timeout.ms 後失敗；關閉時，等待傳送超過 request.timeout.ms 即失敗（KIP-91）
setting-many-in-flight-are-refused = 預設冪等的生產者不得有超過 5 個未回應的請求；關閉時，它會改為非冪等
setting-producers-retry-after-gap = leader 缺少之前的批次時，冪等生產者會重試目前的批次；關閉時該批次失敗（KIP-360）
setting-producers-report-timeouts = 最後一次請求沒有回應的批次以 REQUEST_TIMED_OUT 失敗；關閉時為 NETWORK_EXCEPTION
setting-accepted-isr-advances-high-watermark = 控制器接受縮小的 ISR 後，高水位立即推進；關閉時要等下一次寫入或拉取
setting-elects-most-up-to-date = 控制器依心跳回報的日誌末尾選出 ISR 中日誌最長者；任何 Kafka 都不這樣做
setting-known-metadata-keep-proposal = 一種可能的修正：leader 已知的 metadata 不會取消它提議的 ISR
setting-leader-learns-minimum-first = 一種可能的修正：leader 先套用新的 min.insync.replicas，再套用之後的 ISR
setting-elr-drops-removed-replicas = 一種可能的修正：從 partition 移除的副本同時離開 ELR
setting-retention-ms = segment 的最後一筆訊息超過這段時間後，該 segment 會被刪除；-1 表示不限
setting-retention-bytes = 每個 partition 至少保留多少位元組，以整個 segment 為單位刪除；-1 表示不限
setting-segment-ms = 經過多久後開始新的 segment
setting-segment-bytes = 一個 segment 的大小上限
setting-log-retention-ms = 未設定 retention.ms 的 topic 所用的值
setting-log-retention-minutes = 同上，以分鐘計；設定了 log.retention.ms 時不起作用
setting-log-retention-hours = 同上，以小時計；設定了另外兩者之一時不起作用
setting-log-retention-bytes = 未設定 retention.bytes 的 topic 所用的值
setting-log-retention-check-interval-ms = broker 多久檢查一次要刪除的 segment
setting-log-roll-ms = 未設定 segment.ms 的 topic 所用的值
setting-log-roll-hours = 同上，以小時計；設定了 log.roll.ms 時不起作用
setting-log-segment-bytes = 未設定 segment.bytes 的 topic 所用的值
setting-offsets-topic-replication-factor = 建立 __consumer_offsets 時的副本數
setting-offsets-topic-num-partitions = __consumer_offsets 的 partition 數；消費者群組存放在哪一個由群組名稱決定
setting-offsets-commit-timeout-ms = 協調器等待 offset 提交完成複製的時間
setting-group-initial-rebalance-delay-ms = 原本沒有成員的消費者群組等待更多成員的時間
setting-group-consumer-session-timeout-ms = group.protocol=consumer 時，成員沉默多久後被移除
setting-group-consumer-heartbeat-interval-ms = group.protocol=consumer 時，成員傳送心跳的間隔
setting-group-id = 消費者所屬的群組；群組成員分擔 partition 並提交 offset
setting-group-protocol = 消費者群組再平衡的方式：`classic` 讓所有成員停下，`consumer` 逐一轉移 partition（KIP-848）
setting-session-timeout-ms = 成員沉默多久後被移出消費者群組
setting-group-min-session-timeout-ms = 成員可以要求的最短 session.timeout.ms
setting-ack-timeout-ms = leader 等待 follower 的最長時間，未設定時等於 request.timeout.ms；librdkafka 稱之為 request.timeout.ms
setting-heartbeat-interval-ms = 成員傳送心跳的間隔；它從心跳的回應得知再平衡
setting-max-poll-interval-ms = 應用程式兩次 poll 之間最多可隔多久，超過後成員退出消費者群組
setting-max-poll-records = 一次 poll 最多傳回多少筆訊息
setting-enable-auto-commit = 用戶端是否自動提交 offset；否則由應用程式在每次 poll 之後提交
setting-auto-commit-interval-ms = 自動提交的間隔
setting-default-api-timeout-ms = commitSync 嘗試多久後放棄
setting-client = 用戶端程式庫，連同它的預設值、設定名稱和規則
setting-commit = 應用程式何時自行提交 offset：處理完一次 poll 的訊息之後、之前、僅在腳本要求時，或在輸出所在的交易中
setting-commit-epoch = 提交的 offset 是否帶有 leader epoch，讓下一個成員能發現截斷
setting-process-time = 應用程式處理一筆訊息所需的時間
setting-poll-timeout = 應用程式傳給 poll 的逾時時間
setting-enable-auto-offset-store = librdkafka：訊息一交給應用程式就計入下次提交，還是處理完才計入
setting-new-group-coordinator = 群組協調器不論 ISR 大小都會寫入，其所有回應都等待高水位（4.0）
setting-commits-wait-for-high-watermark = 高水位越過消費者群組的提交之後，才確認該提交
setting-offsets-topic-needs-its-replicas = 副本數達不到要求時不建立 __consumer_offsets（KIP-115）

## Statements and actions of the script language, as the editor explains them

word-default = { $values }；預設 { $default }
word-highwater = 腳本語言的版本
word-kafka = 要模擬的 Kafka 版本
word-seed = 換一個數字，隨機結果就不同
word-brokers = broker 及其設定：brokers 1..3 key=value
word-broker = broker 及其設定：brokers 1..3 key=value
word-zookeeper = ZooKeeper 的設定（僅限需要它的版本）
word-controller = 控制器的設定
word-controllers = 多個控制器，由它們選出活躍控制器：101..103
word-cluster = 所有 broker 與控制器的設定
word-feature = 叢集的功能
word-topic = 一個 topic：topic orders replicas=[1,2,3]
word-producer = 生產者：producer web acks=all rate=100/s
word-consumer = 消費者：consumer audit
word-network = 所有鏈路
word-link = 單條鏈路：link broker 1 <-> broker 2 latency=50ms
word-startup = broker 如何啟動，例如載入日誌的時間
word-at = 何時發生什麼：at 2s crash broker 2
word-run = 執行多久
word-expect = 檢查結果的斷言：expect leader of orders/0 = 3 at 12s
word-ask = 向讀者提問：ask "Who leads?" broker 3 at 5s
word-crash = 強制結束 process；已寫入的資料仍在（kill -9）
word-power-loss = 機器斷電；尚未寫入磁碟的資料可能遺失
word-stop = 正常關閉：broker 先移交它領導的 partition
word-start = 重新啟動 process
word-pause = 暫停 process，例如長時間的垃圾回收
word-resume = 結束暫停
word-wipe = 給已停止的 broker 換上空磁碟
word-truncate = 截斷離線 broker 的一個日誌：truncate orders/0 to 5 on broker 2
word-delete = 讓已停止的 broker 像崩潰後一樣啟動：delete clean-shutdown file of broker 2
word-roll = 滾動重新啟動，逐一重新啟動 broker：roll brokers 1..5
word-fail = 日誌目錄的磁碟故障：fail log dir d1 of broker 2
word-replace = 為日誌目錄換上空磁碟，broker 下次啟動時使用
word-fill = 其他檔案佔滿磁碟：fill disk of broker 2
word-free = 騰出空間，供 broker 下次啟動時使用：free disk of broker 2
word-cut = 請求與回應一直滯留，直到鏈路恢復：cut broker 1 -> broker 2
word-heal = 讓鏈路、磁碟或 broker 恢復
word-slow = 讓鏈路、磁碟或 broker 變慢：slow disk of broker 2 latency=200ms
word-elect = 選舉 leader：elect preferred orders/0
word-reassign = 重新分配副本：reassign orders/0 [4,5]
word-set = 在叢集執行時變更設定
word-unset = 恢復設定的預設值
word-produce = 立即傳送訊息
word-rate = 改變速率：rate web 50/s、rate web off
word-consume = 讓消費者開始或停止讀取
word-commit = 消費者群組的成員提交 offset，或生產者提交交易
word-begin = 交易生產者開始一個交易
word-abort = 交易生產者中止它的交易
word-create = 建立 topic

## Comparison with other ways to replicate a log

compare-own-acks = acks={ $acks }（依生產者而異）
compare-quorum = quorum（Raft）
compare-asynchronous = 主從非同步複製
compare-synchronous = 主從同步複製
compare-not-for-raft = `{ $action }` 對 Raft 不起作用：它沒有對應的操作
compare-monitor-fault = `{ $action }` 影響 Kafka 的控制器和主從方案的監控節點；quorum 方案兩者都沒有
compare-share = 生產者 { $producer } 寫入 { $partitions } 個 partition；在 Raft 中，每 { $partitions } 筆訊息有一筆寫入此 partition
compare-other-partitions = 請求數包含全部 { $count } 個 partition
compare-cut-short = 一次執行在 { $time } 達到事件上限，數字只到這裡
compare-no-consumers = 不含消費者：它們的拉取不計入請求數
compare-scheme = 方案
compare-title = { $partition }，副本在 broker { $brokers }：{ $length } 內 { $records } 筆訊息，種子 { $seed }
compare-written = * 腳本中的設定
compare-column-acked = 已確認
compare-column-refused = 被拒
compare-column-timed-out = 逾時
compare-column-pending = 未回應
compare-column-lost = 遺失
compare-column-stalled = 停滯
compare-column-p50 = p50
compare-column-p99 = p99
compare-column-messages = 請求/筆
compare-column-copies = 副本

## Errors and warnings about a script: what is wrong

problem-unclosed-quote = 引號沒有結束
problem-unclosed-bracket = 這個 `[` 缺少對應的 `]`
problem-curly-quote = `{ $found }` 是彎引號
problem-full-width = `{ $found }` 是全形字元
problem-sign-in-value = `{ $found }` 是這個值的一部分
problem-invisible = 這裡有一個看不見的字元 { $code }
problem-second-block = 這是 Markdown 的程式碼區塊標記，而一個腳本只能有一個區塊
problem-crowded-fence = 敘述和 Markdown 的程式碼區塊標記在同一行
problem-id-too-large = `{ $found }` 太大：編號最大為 65535
problem-unknown-statement = 沒有 `{ $word }` 這種敘述
problem-missing = 這裡缺少 { $wanted }
problem-role = { $found } 在執行中可能改變，請寫 broker 的編號
problem-wrong = 這裡應為 { $wanted }，而不是 `{ $found }`
problem-unexpected = `{ $found }` 不應出現在這裡
problem-unknown-action = 沒有 `{ $word }` 這種操作
problem-unknown-measure = 斷言不支援 `{ $words }`
problem-too-long = `{ $found }` 太長：上限是 1000h
problem-bad-duration = `{ $found }` 不是時間
problem-for-does-not-go = `{ $word }` 不能帶 `for`
problem-unknown-name = { $thing } `{ $name }` 不存在
problem-unknown-rack = 機架 `{ $name }` 不存在
problem-no-racks = 叢集沒有機架
problem-duplicate-name = 第 { $line } 行已有 { $thing } `{ $name }`
problem-duplicate-statement = 第 { $line } 行已有 `{ $word }`
problem-illegal-name = `{ $name }` 不能作為 { $thing } 的名稱
problem-only-partition = topic `{ $topic }` 沒有 partition { $partition }，只有 partition 0
problem-no-such-partition = topic `{ $topic }` 沒有 partition { $partition }，只有 0 到 { $last }
problem-needs-topic = 這裡需要寫明是哪個 topic，因為腳本中有多個
problem-no-topic-yet = 還沒有可用的 topic
problem-not-possible-for = 不能對這個 { $thing } 執行 `{ $verb }`
problem-rack-without-brokers = `{ $verb }` 只適用於 broker，而這個機架只有控制器
problem-self-link = 鏈路的兩端必須不同
problem-too-many-partitions = partition 過多，最多 { $limit } 個
problem-too-many-links = 鏈路太多：上限是 { $limit }
problem-too-many-records = 訊息過多（{ $wanted } 筆），一次執行最多 { $limit } 筆
problem-too-many = { $thing } 過多，最多 { $limit } 個
problem-unknown-key = 沒有 `{ $key }` 這個設定
problem-other-name = `{ $key }` 是 `{ $java }` 在 librdkafka 中的名稱
problem-of-other-client = `{ $key }` 是 librdkafka 的設定，而該用戶端不是 librdkafka
problem-key-not-here = `{ $key }` 不是 { $statements } 的設定
problem-bad-value = `{ $key }` 不能是 `{ $value }`，應為 { $wanted }
problem-duplicate-key = `{ $key }` 寫了兩次
problem-not-dynamic = 叢集執行時不能變更 `{ $key }`
problem-not-per-broker = `set broker` 只能變更限流速率；`{ $key }` 請用 `set cluster`
problem-unused-value = `{ $key }` 被忽略：不能是 `{ $value }`，應為 { $wanted }
problem-half-throttle = 還要設定 `{ $missing }`，`{ $key }` 才會限流
problem-removed-key = Kafka 已沒有 `{ $key }`：最後支援它的版本是 { $until }
problem-ignored-key = Kafka 有 `{ $key }`，但 Highwater 不模擬它
problem-harmless-keys = 未模擬，真實叢集的結果可能不同：{ $keys }
problem-key-since = Kafka { $kafka } 沒有 `{ $key }`：它從 Kafka { $since } 開始才有
problem-key-until = Kafka { $kafka } 沒有 `{ $key }`：Kafka { $until } 是最後一個支援它的版本
problem-too-few-brokers = { $replicas } 個副本需要 { $replicas } 個 broker，但只有 { $brokers } 個
problem-replica-twice = broker { $broker } 列出了兩次
problem-uneven-replicas = 同一 topic 的每個 partition 必須有同樣多的副本
problem-partitions-disagree = `replicas` 列出了 { $lists } 個 partition，而不是 { $partitions } 個
problem-replicas-and-factor = `replicas` 已經說明了副本數
problem-min-isr-beyond-replicas = { $min } 大於副本數（{ $replicas }）：Kafka 按 { $replicas } 處理
problem-min-isr-refuses-writes = { $min } 大於副本數（{ $replicas }）：3.7 之前的 Kafka 會拒絕所有 acks=all 的寫入
problem-after-end = 這個時間在執行結束之後
problem-broker-is-running = 這個操作沒有作用：broker { $broker } 此時正在執行
problem-no-topic = 沒有 topic，因此沒有任何複製
problem-sends-nothing = 這個生產者不傳送任何訊息
problem-lone-broker = 這裡只有一個 broker，編號為 { $broker }
problem-same-rack = partition { $partition } 有多個副本在同一機架，而另一個機架沒有副本
problem-min-isr-of-brokers = 啟用 ELR 時，Kafka 會忽略 broker 的 min.insync.replicas
problem-two-controllers = 兩個控制器無法容忍任何故障：少了任何一個都不足多數
problem-language-version = 腳本語言沒有版本 { $found }，只有版本 1
problem-no-controller-here = Kafka { $kafka } 沒有獨立的控制器：由其中一個 broker 兼任
problem-one-log-dir-here = 對 Kafka { $kafka }，Highwater 只模擬每個 broker 一個日誌目錄
problem-no-zookeeper-here = Kafka { $kafka } 不使用 ZooKeeper
problem-unknown-generation = Highwater 不支援 Kafka { $version }
problem-wrong-subject = 這裡需要 { $thing }
problem-needs-subject = 這裡需要寫明是哪個 { $thing }
problem-needs-partition = topic `{ $topic }` 有多個 partition，請寫明是哪個
problem-needs-broker = 這裡需要寫明 broker，例如 `on broker 2`
problem-no-broker-here = 這個值在每個 broker 上都相同，請去掉 `on broker`
problem-no-time-here = 這個值在執行結束時才知道，請去掉 `at`
problem-wrong-comparison = 不能這樣比較：`<` 和 `>` 用於數字和時間，`include` 和 `exclude` 用於清單和錯誤
problem-checked-after-end = 無法在 { $time } 檢查：執行在 { $end } 就結束了
problem-unknown-error = Highwater 不認得錯誤 `{ $name }`，因此無法檢查
problem-idempotence-needs-acks-all = 冪等生產者需要 `acks=all`
problem-idempotence-needs-retries = 冪等生產者需要允許重試
problem-idempotence-needs-few-in-flight = 冪等生產者最多只能有 5 個未回應的請求
problem-idempotence-turned-off = 未回應的請求超過 5 個時，該生產者不再冪等，重試可能導致訊息重複或亂序
problem-delivery-timeout-too-short = `delivery.timeout.ms` 不得小於 `linger.ms` 與 `request.timeout.ms` 之和
problem-fetch-wait-beyond-lag = `replica.fetch.wait.max.ms` 不得大於 `replica.lag.time.max.ms`
problem-fetch-wait-beyond-socket-timeout = `replica.fetch.wait.max.ms` 不得大於 `replica.socket.timeout.ms`
problem-no-offsets-topic = 消費者群組都無法運作：`__consumer_offsets` 需要 { $replicas } 個 broker，但只有 { $brokers } 個
problem-needs-group = `{ $what }` 對不屬於消費者群組的消費者不起作用
problem-mixed-protocols = 不模擬混用兩種協定的消費者群組，因此 `{ $group }` 的所有成員都使用第一個成員的協定
problem-no-consumer-protocol = Kafka { $kafka } 沒有 `group.protocol=consumer`，因此該成員使用 `classic`
problem-commits-twice = `commit` 取代自動提交：請刪除它或 `enable.auto.commit=true`
problem-client-of-offsets-topic = `__consumer_offsets` 歸群組協調器使用：請為該用戶端指定其他 topic
problem-client-of-transactions-topic = `__transaction_state` 歸交易協調器使用：請為該用戶端指定其他 topic
problem-unused-transactions-partition = `__transaction_state` 的 partition { $partition } 不存放任何交易 id，因此不被模擬；被模擬的有：{ $used }
problem-no-transactions-topic = 交易都無法開始：`__transaction_state` 需要 { $replicas } 個 broker，但只有 { $brokers } 個。請調低 `transaction.state.log.replication.factor`
problem-transactions-need-idempotence = 這個設定排除了冪等性，帶有 `transactional.id` 的真實生產者無法啟動；這裡該生產者不使用交易
problem-needs-transactions = `{ $what }` 對不使用交易的生產者沒有作用；它需要 `transactional.id` 和冪等性
problem-follows-input = `{ $what }` 不能與 `input` 同用：這個生產者隨它的成員一起寫入、提交、停止和當機
problem-bad-input = `input` 必須是帶有 `group.id` 且沒有其他輸出的消費者
problem-output-loop = 這個輸出會再次成為它自己的輸入；請寫入其他 topic
problem-no-transactional-output = `commit=transaction` 需要一個帶有 `transactional.id`、並以這個消費者為 `input` 的生產者
problem-session-too-short = session 短於 `group.min.session.timeout.ms={ $least }` 的成員，Kafka 不允許加入；請調高 session 或調低這個下限
problem-heartbeat-beyond-session = `heartbeat.interval.ms` 不小於 `session.timeout.ms` 時，真實的消費者無法啟動
problem-set-by-brokers = 使用 `group.protocol=consumer` 時，帶有 `{ $key }` 的真實消費者無法啟動；請在 broker 上設定 `group.consumer.{ $key }`
problem-unused-offsets-partition = `__consumer_offsets` 的 partition { $partition } 不存放任何消費者群組，因此不被模擬；被模擬的有：{ $used }

## Errors and warnings about a script: what to write instead

fix-nodes = `broker 2`、`rack a`、`controller`、`zookeeper`、`producer web`、`consumer audit` 或 `all`
fix-rack-line = 把 broker 放進機架：`brokers 1..2 broker.rack={ $name }`
fix-racks = 現有的機架：{ $names }
fix-zone = Kafka 把可用區和機房都稱為機架：請寫 `rack a`
fix-say-when = 請寫明何時發生：`at 2s { $word } ...`
fix-did-you-mean = 你想寫的是 `{ $name }` 嗎？
fix-statements = 每行的開頭可以是：{ $statements }
fix-actions = 可用的動作：{ $actions }
fix-measures = 可以檢查：{ $words }
fix-longest = 請寫一個更短的時間
fix-invisible = 請刪除它，或重新輸入這個詞
fix-second-block = 只保留一個區塊；整份文件請用 `highwater docs` 或 `highwater lesson`
fix-crowded-fence = 請刪除區塊標記
fix-secret = `***` 隱藏了密碼或金鑰。請刪除它：執行時用不到
fix-smaller-ids = 編號最大為 65535：請改為從 1 開始替 broker 編號
fix-run-longer = 請選一個更早的時間，或者寫 `run { $time }`
fix-take-down-first = 請先讓它離線，例如用 `crash broker { $broker }`
fix-replication-factor = 要 { $count } 個副本，請寫 `replication.factor={ $count }`
fix-say-unit = 請寫明單位：`{ $found }s` 或 `{ $found }ms`
fix-say-rate = 請寫明單位：`{ $found }/s`
fix-units = 請使用單位 us、ms、s、m 或 h：`2s`、`1.5s`、`300ms`
fix-key-value = 設定要寫成 `key=value`
fix-role = 寫當時是 { $found } 的 broker，例如 `broker 1`
fix-belongs = 請寫在以 { $statements } 開頭的行
fix-idempotence-off = 要有更多請求，請寫 `enable.idempotence=false`
fix-idempotence-left-out = 不寫 `enable.idempotence`，Kafka 會自動關閉它
fix-names = 可用字母、數字、`.`、`_` 和 `-`，最多 249 個字元
fix-instead = 請改用 `{ $instead }`
fix-of-other-client = 加上 `client=librdkafka`
fix-three-controllers = 請使用三個，例如 `controllers 101..103`
fix-topic-name = `topic=NAME`
fix-topic-line = `topic orders replicas=[1,2,3]`
fix-add-rate = 加上傳送速率，例如 `rate=50/s`，或用 `produce` 讓它傳送
fix-min-isr-of-controller = 為整個叢集設定：`controller min.insync.replicas={ $min }`，或為 topic 設定
fix-spread = 讓 Kafka 把副本分散到各個機架：`partitions={ $partitions } replication.factor={ $factor }`
fix-no-controller-here = 控制器的設定寫在 `brokers` 上，metadata 儲存的設定寫在 `zookeeper` 上；id 最小的 broker 是第一個控制器
fix-one-log-dir-here = 要有多個，請選擇 Kafka 3.7 或更新版本的 KRaft 模式（KIP-858）
fix-no-zookeeper-here = 請寫 `controller`
fix-generations = 請選擇：{ $versions }
fix-offsets-replicas = 增加 broker，或加上 `cluster offsets.topic.replication.factor={ $brokers }`
fix-group-id = 給該消費者加上 `group.id=NAME`

## What a script should have at some place, as part of an error

wanted-statement = 敘述
wanted-duration = 時間
wanted-number = 整數
wanted-version = 版本，例如 4.3
wanted-rate = 速率，例如 100/s，最多 100000/s，或 `off`
wanted-name = 名稱
wanted-key = 設定的名稱
wanted-setting = `key=value`
wanted-value = 值
wanted-broker-ids = broker 的編號，可寫多個，例如 1..3
wanted-broker-id = broker 的編號
wanted-records = 訊息數（1 到 1000000）
wanted-node = 節點
wanted-arrow = `->` 或 `<->`
wanted-slowness = `by 10`，或 `<-> all latency=200ms` 這樣的鏈路
wanted-action = 動作
wanted-election-kind = `preferred` 或 `unclean`
wanted-topic = topic 名稱
wanted-partition = partition，例如 orders/0
wanted-replicas = broker 清單，例如 [4,5]，或 `cancel`
wanted-config-target = `topic NAME`、`broker ID` 或 `cluster`
wanted-measure = 斷言的內容
wanted-comparison = `=`、`!=`、`<`、`<=`、`>`、`>=`、`include` 或 `exclude`
wanted-expected-value = 數字、清單（例如 [2,3]）、時間、錯誤或 `none`
wanted-question = 引號中的問題
wanted-log-dir = 日誌目錄
wanted-disk = `disk of` 或 `log dir NAME of`
wanted-word-topic = `topic`
wanted-word-of = `of`
wanted-words-log-dir = `log dir`
wanted-latency = `latency=`
wanted-rack = 機架名稱
wanted-word-on = `on`
wanted-word-to = `to`
wanted-word-transaction = `transaction`
wanted-words-shutdown-file = `clean-shutdown file`

## What a name can stand for, as part of an error

thing-broker = broker
thing-controller = 控制器
thing-topic = topic
thing-producer = 生產者
thing-consumer = 消費者
thing-node = 節點
thing-replica = 副本
thing-log-dir = 日誌目錄
thing-action = 動作
thing-group = 消費者群組

## What values a setting takes

value-bool = `true` 或 `false`
value-switch = `on` 或 `off`
value-count-to = { $min } 到 { $max } 的整數
value-count = 不小於 { $min } 的整數
value-bytes = 不小於 { $min } 位元組的大小，例如 16384 或 16kB
value-millis = 毫秒數，或時間，例如 10s
value-millis-above-0 = 大於 0 的毫秒數，或時間，例如 10s
value-seconds = 秒數，或時間，例如 5m
value-duration = 時間，例如 5ms
value-wait = `isr`，或時間，例如 30s
value-rate = 速率，例如 100/s，最多 100000/s
value-bandwidth = 每秒的大小，例如 1MB/s
value-throttled = `*`，或成對的 partition 和 broker，如 0:1,0:2
value-acks = `all`、`1` 或 `0`
value-text = 一個詞
value-names = 1 到 { $max } 個不同的名稱，如 d1,d2
value-replicas = broker 清單，例如 [1,2,3] 或 [[1,2,3],[2,3,1]]
value-or-none = { $limit }，或 -1 表示不限

## Real clusters, in charts

chart-unknown = 未知
chart-silent = 無日誌
chart-falls-silent = { $node } 不再寫日誌
chart-known-offsets = 日誌中給出的 LEO
chart-no-known-offsets = 這段時間沒有相關的行
chart-truncates-to = { $broker } 從 { $offset } 開始截斷

## Incidents: what a real cluster's logs say

incident-nothing-known = 這些行都不是 Highwater 認得的日誌
incident-nothing-then = 這段時間的日誌裡沒有 Highwater 認得的行
incident-other-times = 請用 --from 和 --to 選擇其他時間
incident-needed-files = 請提供每個節點的 server.log、state-change.log 和 controller.log
incident-no-states = 這些行裡沒有 leader 或 ISR
incident-reading = 正在讀取日誌
incident-broker = broker { $id }
incident-controller = 控制器 { $id }
incident-some-broker = 某個 broker
incident-metadata-log = metadata 日誌
incident-and-more = { $first } 及另外 { $count } 個
incident-lost = { $partitions } 遺失了已提交的訊息。
incident-may-be-lost = { $partitions } 可能遺失了訊息。
incident-no-loss = 這些日誌中沒有已提交訊息遺失的跡象。
incident-first-read = 最先發生的事（{ $time }）：{ $what }。
incident-first-by = 最先發生的事（不晚於 { $time }）：{ $what }（推斷）。
incident-happened = { $time }，{ $what }。
incident-first-inferred = 最先發生的事（約 { $time }，推斷）：{ $what }。
incident-first-between = 最先發生的事（{ $from } 到 { $to } 之間，推斷）：{ $what }。
incident-out-before = 在日誌開始之前，{ $node } 已離開 { $partitions } 的 ISR。
incident-failed-over = 那時 { $partitions } 已切換到另一個 leader。
incident-leaderless = { $partitions } { $length } 沒有 leader。
incident-no-working-leader = { $partitions } { $length } 沒有可用的 leader（推斷）。
incident-below-minimum = { $partitions } 的同步副本曾少於 `min.insync.replicas`，{ $length }。
incident-for-up-to = 最長累計 { $length }
incident-for-as-far-as-shown = 就日誌所見累計 { $length }
incident-for-a-time = 這些行沒有給出時間長度
incident-meanwhile = 在 { $partition } 最長的一次中斷期間：{ $failures }。
incident-at = { $what }（{ $time }）
incident-at-about = { $what }（約 { $time }，推斷）
incident-line = 第 { $number } 行
incident-lacks-servers = 從這些日誌無法判斷是否遺失了訊息：找到的 { $nodes } 的 server.log 內容太少。
incident-lacks-elections = 從這些日誌無法判斷是否遺失了訊息：沒有找到任何 partition 的 leader 選舉。選舉記錄在每個 broker 的 state-change.log 裡。
incident-lacks-changes = 從這些日誌無法判斷是否遺失了訊息：Highwater 沒能還原 leader 和 ISR 的每一次變更。每個節點完整的 state-change.log 或 metadata 日誌的匯出可能有幫助。
incident-lacks-lines = 從這些日誌無法判斷是否遺失了訊息。已知的行沒有顯示遺失，但還有一些行 Highwater 無法判斷。
incident-lacks-failure = 從這些日誌無法判斷是否遺失了訊息：日誌沒有說明 { $node } 是如何故障的。請加上它更早的檔案。
incident-not-understood = Highwater 沒有理解的警告和錯誤：{ $count } 筆，列在下面。
incident-short-leader = { $time }，{ $node } 成為 { $partition } 的 leader，而它的日誌止於 offset { $to }。此後至少有 { $count } 筆訊息已提交。
incident-too-few-brokers = 無法建立 `{ $topic }`（最後一次：{ $time }）：它需要 { $factor } 個副本，而存活的 broker 只有 { $brokers } 個。請啟動更多 broker，或降低它的副本數。
incident-no-commits = { $partitions } 因同步副本不足而拒絕寫入，所以它負責的消費者群組無法提交。
incident-too-large = { $node } 上 { $partition } 的日誌拒絕了一個 { $size } 位元組的批次：它的上限是 { $limit }。請比較各 broker 的 `message.max.bytes`。
incident-removed-nothing = { $partition } 的截斷沒有刪除任何內容。
incident-one-fits = 重播的三種故障中，只有一種得到這些日誌中的變更：{ $fault }。
incident-several-fit = 日誌沒有說明原因。在重播中，以下每種故障都得到同樣的變更：{ $faults }。
incident-guess-link = { $from } 無法連線到 { $to }
incident-guess-disk = { $nodes } 的磁碟變慢
incident-drops = { $node } 同時移除了 { $count } 個 follower，所以應懷疑這個 leader 或通往它的網路
incident-no-answer = { $node } 沒有回應另外 { $count } 個節點
incident-stalled = { $node } 停頓了 { $length }
incident-unanswered = { $node } 得不到 { $other } 的回應
incident-no-disks = { $node } 因所有日誌目錄都已故障而自行停止
incident-gives-up = { $node } 在出錯後停止複製一個 partition
incident-no-zookeeper = { $node } 得不到 ZooKeeper 的回應
incident-has-zookeeper = { $node } 重新連上了 ZooKeeper
incident-resigns = { $node } 不再是作用中的控制器
incident-changing-controller = 從 { $from } 到 { $to }，作用中的控制器 { $count } 次失去其角色。沒有作用中的控制器時無法選出 leader。請檢查控制器之間的鏈路、它們的磁碟和停頓。
incident-missed-heartbeats = 群組 { $groups } 的成員因沒有傳送心跳而被移除（最早：{ $time }，至少 { $count } 次）。它可能崩潰了、暫停了，或者連不上協調器。群組進行了重新平衡，該成員尚未提交的訊息可能被再次處理。
incident-unordered = 因為缺少其他行所帶的日期或時間而略過的已知行：{ $count } 行。請單獨提供它們。
incident-hour-repeats = 時鐘在 { $time } 撥回了一小時。此後的時間按沒有撥回來計算。
incident-scope-without-times = 這些行沒有時間。已知的行：{ $known } / { $all }。
incident-heading-errors = 錯誤及其含義
incident-heading-not-understood = 沒有理解的行
incident-look-up = 原因和檢查方法：{ $command }
incident-after-crash = { $time }，{ $node } 在崩潰後恢復，再次當選為 { $partitions } 的 leader。如果它的機器曾斷電，尚未 flush 到磁碟的訊息就遺失了。
incident-lost-offsets = { $time }，{ $node } 從 offset { $to } 開始截斷了 { $partition }。其中至少 { $count } 筆訊息已提交。
incident-uncommitted-cut = 副本截斷了 { $partitions }。如果 leader 已按 acks=1 確認了這些訊息，它們就遺失了。
incident-ends-leaderless = 日誌結束時，{ $partitions } 沒有 leader。
incident-ends-led = 最後，這些日誌中的每個 partition 都有 leader。如果用戶端仍無法寫入，請檢查用戶端：Highwater 只讀取叢集這一側，模擬的是 Java 用戶端的邏輯。
incident-flapping = ISR 反覆變動：{ $node } 連續 { $count } 次離開 { $partitions } 的 ISR。它落後的時間超過 `replica.lag.time.max.ms`，然後又追上。
incident-stale-version = zkVersion 過期：{ $node } 仍以 { $partitions } 的 leader 身分運作，但錯過了 ZooKeeper 中的一次變更。這個版本由 leader 自己把 ISR 寫入 ZooKeeper，而 ZooKeeper 拒絕了它的舊版本號（共 { $count } 次）。這些嘗試沒有改變 ISR。如果持續出現，請重新啟動該 broker。
incident-lost-majority = 失去 quorum：約從 { $time } 起，控制器有 { $length } 未達多數。期間無法選舉 leader，ISR 也無法變更。
incident-unclean = unclean 選舉：{ $time }，不在 ISR 中的 { $node } 當選為 { $partitions } 的 leader。它缺少的已提交訊息都會遺失。
incident-diverged = 副本不一致（推斷）：在 { $node } 上 { $partitions } 的日誌中，offset { $offset } 排在 { $last } 之後。在 Kafka 0.11 之前，例如斷電後，follower 可能保留新 leader 沒有的尾端，再寫入與之重疊的批次。Kafka 0.11 用 leader epoch 修正了這個問題（KIP-101）。較新的版本中則可能是索引損毀。
incident-too-few = 副本不足：對 { $partitions } 的 `acks=all` 寫入被拒絕，最早在 { $time }。當時 ISR 小於 `min.insync.replicas`。如果所有 broker 都在執行，請比較該設定和 topic 的副本數。
incident-failed-election = 選舉失敗：{ $time }，控制器無法為 { $partitions } 選出 leader。通常是因為所有同步副本都已停止或正在關閉。請用原來的 broker id 啟動其中一個。
incident-leader-behind = leader 落後於 follower：{ $partition } 的 leader 日誌止於 offset { $offset }，而 { $node } 的日誌止於 { $last }。為了保住其間的訊息，該 broker 自行停止。再次啟動前，請先備份它的日誌目錄。
incident-starts = { $node } 啟動
incident-recovers = { $node } 發現上次沒有正常關閉
incident-ready = { $node } 已就緒
incident-stops = { $node } 開始關閉
incident-halts = { $node } 因嚴重錯誤自行停止
incident-disk-fails = { $node } 的一個日誌目錄發生故障
incident-expired = { $node } 得知自己的 ZooKeeper session 已過期
incident-registered = { $node } 向控制器註冊
incident-fenced = { $node } 被隔離
incident-unfenced = { $node } 解除隔離
incident-left = { $node } 從 ZooKeeper 中消失
incident-joined = { $node } 出現在 ZooKeeper 中
incident-elected = 節點 { $id } 是作用中的控制器，epoch 為 { $epoch }
incident-state = { $partition }：leader { $leader }，ISR { $isr }
incident-none = 無
incident-not-known = 未知
incident-truncates = { $node } 從 offset { $to } 開始截斷 { $partition }
incident-truncates-from = { $node } 截斷 { $partition }，LEO 從 { $from } 變為 { $to }
incident-crashed = { $node } 崩潰或被強制終止
incident-silent = { $node } 不再寫日誌，像是暫停了
incident-cut-off = { $node } 仍在執行，但失去了 session
incident-lags = { $node } 落後於 leader，被移出 ISR
incident-failed = { $node } 已掉線，Highwater 無法判斷原因
incident-until = { $what }，直到 { $time }
incident-as-early-as = { $what }（最早可能在 { $time }）
incident-missing-node = 缺少 { $nodes } 的日誌。
incident-clock-ahead = { $node } 的時鐘快了 { $length }。這裡的時間已校正。
incident-clock-behind = { $node } 的時鐘慢了 { $length }。這裡的時間已校正。
incident-gaps = { $partitions } 的變更有缺漏或不完整，最早在 { $time } 之後。
incident-no-minimum = { $topics } 的 `min.insync.replicas` 未知。請加上 server.properties 和 `kafka-topics --describe` 的輸出。
incident-anonymous = 有 { $count } 行無法確定來自哪個節點。請把每個節點的檔案放在各自的資料夾中。
incident-damaged = { $file } 不完整，只讀取了中斷之前的部分。
incident-unreadable = { $file } 不完整，中斷之前沒有能辨識的行
incident-unused = 沒有用到 { $files } 中的內容。
incident-renumbered = broker { $real } 的 id 太大，在圖表和變更中顯示為 { $id }。
incident-scope = 從 { $from } 到 { $to }。共 { $all } 行，辨識了 { $known } 行。
incident-heading-patterns = 疑似原因
incident-heading-read = 從日誌中讀到的
incident-heading-inferred = 推斷出的
incident-heading-unknown = 缺少的資訊與時鐘
incident-more-events = 另有 { $count } 項未顯示，可用 `--all` 列出。
incident-example = 範例：{ $command }
incident-next = 加上 `--svg night.svg` 可畫圖，加上 `--script` 可重播。
incident-replay-title = 重播 { $time }
incident-reproduced = 在觀察到的 { $all } 次 leader 和 ISR 變更中，模擬依序重現了 { $count } 次。
incident-extra = 另有 { $count } 次變更只出現在模擬中。
incident-replay-faults = 故障是推斷的，生產者是假設的。如果你了解實際情況，請修改。
incident-replay-shortened = 長時間沒有變更的區間已縮短。
incident-replay-some = 這裡只包含 { $all } 個 partition 中的 { $count } 個，以及最早的故障。
incident-replay-expects = 每次觀察到的變更都在模擬處於該狀態時檢查。註解是真實的時間。
incident-replay-elections = 下面的選舉來自日誌
incident-not-reproduced = 未重現
incident-as-script = { $name } 包含日誌，所以這裡用的是它們的重播。檢視腳本：{ $command }
incident-not-a-setup = { $name } 裡是日誌。要查看發生了什麼，請執行：{ $command }
incident-whole = 整個過程
incident-title = 發生了什麼？
incident-never-below = 沒有發現低於 `min.insync.replicas` 的 partition。
incident-play-again = 作為腳本重播
incident-no-replay = 這些行沒有同時給出任何 partition 的 leader 和 ISR，所以無法重播。
incident-show-example = 開啟範例
incident-show-moment = 在圖表中顯示這個時刻
incident-more-in-page = 另有 { $count } 項未顯示，可用 `highwater incident --all` 列出。
incident-nothing-in-page = 這些行都不是 Highwater 認得的日誌。請加上每個節點的 server.log、state-change.log 和 controller.log。
incident-with-error = { $time }，{ $what }：{ $error }。
incident-more-stops = 還有因其他錯誤而停止的情況。所有錯誤都列在下面。
incident-quoted = 錯誤：{ $error }。
incident-logged-by = { $time }，{ $program } 記錄了：{ $error }。
incident-logged-error = { $time }，日誌記錄了一個錯誤：{ $error }。
incident-logged-warning = { $time }，日誌記錄了一個警告：{ $error }。
incident-emptied = { $time }，{ $node } 啟動時日誌目錄是空的，叢集 id 也變了。
incident-new-cluster = { $time }，{ $node } 啟動時的叢集 id 與之前的不同。
incident-began-again = { $partition } 在 { $time } 已到達 offset { $end }，到 { $later } 又回到了 { $start }。
incident-not-seen-again = { $partition } 在 { $time } 已到達 offset { $end }，之後沒有任何一行顯示這些訊息還在。
incident-topic-deleted = topic { $topic } 被刪除
incident-created-again = { $time }，topic { $topic } 被刪除。{ $later }，出現了同名的新 topic。
incident-no-failure = 沒有任何一行是錯誤，也沒有節點記錄停止或故障。
incident-start-fails = { $node } 啟動失敗
incident-empty = { $node } 啟動時有一個日誌目錄裡沒有任何 partition
incident-stopped = { $node } 已關閉
incident-for-from = 從 { $time } 起持續 { $length }
incident-for-at-least = 從 { $time } 起至少持續 { $length }
incident-others-too = { $partitions } 也在當時或其他時候出現過這種情況。
incident-out-meanwhile = 在 { $partition } 從 { $time } 起的中斷之前或期間：{ $failures }。
incident-lacks-file = 有檔案沒有讀完，所以從這些日誌無法判斷是否遺失了訊息。
incident-lacks-own-files = 從這些日誌無法判斷是否遺失了訊息：{ $nodes } 的日誌在同一個資料夾裡，很多行沒有說明出自哪個節點。請給每個節點單獨設定 `LOG_DIR`。
incident-lacks-time = 從這些日誌無法判斷是否遺失了訊息：{ $time } 之後缺少某次啟動、停止或控制器選舉的記錄。
incident-lacks-offsets = 從這些日誌無法判斷是否遺失了訊息：看不出 { $partition } 的 offset 在 { $time } 前後是否連續。
incident-lacks-earlier = 從這些日誌無法判斷是否遺失了訊息：{ $time } 出現了空目錄或新叢集，看不出此前是否有訊息。
incident-holes = 缺少某次啟動、停止或控制器選舉的記錄，最早在 { $time } 之後。跨過這類缺口的中斷不計入。
incident-compressed = { $file } 沒有讀取：它是用 { $program } 壓縮的。請先解壓。
incident-has-password = { $file } 沒有讀取：它設有密碼。請先解壓。
incident-not-read = { $file } 無法作為日誌讀取。請檢查它的許可權，或者先解壓。
incident-more-unread = 同樣沒有讀完的還有：{ $files }。
incident-found-no-majority = 從 { $time } 起，{ $node } 請求投票持續了 { $length }，卻沒有得到多數控制器的回應或支援。沒有多數，就選不出 leader。
incident-left-isr = { $partition } 的 ISR 裡少了 { $nodes }
incident-alone = { $what }。
incident-and-at-least = { $first } 和另外至少 { $count } 個
incident-clusters = 這些日誌裡至少有 { $count } 個叢集 id。
incident-zookeeper-client = ZooKeeper client
incident-epochs-again = 到 { $time }，控制器的 epoch 已重新開始計數，像是換了一個新叢集。

## Importing: comments in the script, and notes about the files

import-title = 匯入自 { $files }
import-default-of = { $name } 的預設值
import-assumed = 假設
import-inferred = 根據 { $place } 假設
import-chosen = 匯入時指定
import-ids-assumed = 檔案沒有給出這些 broker 的 id，假設為 { $ids }。
import-renumbered = 節點 { $real } 的 id 對腳本來說太大，這裡改為 { $id }。
import-some-nodes = 已縮減：保留 { $all } 個節點中的 { $shown } 個。
import-reduced = 已縮減：保留 { $all } 個 partition 中的 { $shown } 個。副本數、ISR 大小、機架和設定的每種組合保留一個，每個 broker 上也保留一個。
import-partitions-of = { $topic } 的這些 partition 在這裡從 0 開始編號：{ $numbers }
import-holds-groups = 這是 partition { $number } 的副本。在這裡，每個群組的協調器都在其中。
import-some-clients = 已縮減：保留 { $all } 個用戶端中的 { $shown } 個。
import-down = 在清單中，這些 broker 已離線。
import-example-failure = 先試一個故障。可以修改它，或加入其他故障。
import-unrecognised = 在這個檔案中沒有找到 Kafka 的配置。Highwater 能讀取 properties、Compose 檔案、Kubernetes manifest、Strimzi 的資源、Bitnami 的 Helm values、Terraform、topic 清單，以及 Spring 和 Quarkus 的設定
import-nothing-in-folder = 在資料夾 { $folder } 中沒有找到 Kafka 的配置
import-name-a-file = 請直接指定檔案，以讀取它或查看無法讀取的原因
import-from-folder = 已從 { $folder } 讀取：{ $files }
import-too-large = 檔案超過 { $size } MB，因此沒有讀取
import-expands = 這個 YAML 巢狀太深，或者別名會無限展開，因此沒有讀取
import-bad-hcl = 第 { $line } 行不是有效的 HCL，因此沒有讀取這個檔案。請修正；`terraform validate` 會指出錯誤
import-deep-hcl = 這個 HCL 巢狀太深，或者條件太多，因此沒有讀取。請把 Kafka 的資源放到單獨的檔案裡
import-no-kafka-service = 這個 Compose 檔案中沒有哪個服務是 Kafka broker
import-source-code = Highwater 不讀取原始碼。要使用 { $library } 的預設值，請在腳本中寫 `{ $line }`，再加上程式碼中設定的值
import-unreadable-line = 這一行無法讀取，已略過
import-unreadable-rest = 從這一行起，檔案無法讀取
import-more-notes = 這個檔案還有 { $count } 個警告
import-bad-value = `{ $name }` 的值無法使用，已略去
import-unresolved = `{ $name }` 依賴一個沒有值的變數，已略去。請寫出它的值，或加上設定它的檔案
import-ignored = `{ $name }` 沒有作用。是不是想寫 `{ $meant }`？
import-ignored-by-chart = `{ $name }` 在 { $chart } 中沒有作用。如果用的是其他版本，請加上帶 `--version` 的 `helm install` 指令
import-refused = 已略去 `{ $name }`：{ $reason }
import-differs = 各節點的 `{ $name }` 不同。腳本對所有節點使用 id 最小的節點的值
import-for-controllers = `{ $name }` 在 broker 上沒有作用。請在控制器上設定
import-other-cluster = 這部分屬於另一個叢集，或者 id 重複，已略去
import-other-profile = 已略去這個 profile。要讀取它，請把它寫入 `spring.profiles.active`
import-unknown-image = Highwater 不認識這個映像檔，也不知道它的預設值。請提供 broker 啟動時寫入日誌的 `KafkaConfig values`
import-ephemeral = 使用這種儲存空間的 pod 被替換時會遺失資料。要查看後果，請在腳本中加上 `wipe broker`
import-cut-short = 清單不完整：`{ $topic }` 有 { $all } 個 partition，只列出了 { $listed } 個
import-listed-twice = `{ $topic }` 的 partition 列出了兩次，已採用後面的行
import-out-of-sync = { $count } 個 partition 在執行中的 broker 上有未同步的副本。在腳本中，這些副本一開始是同步的
import-no-offsets-topic = 清單中沒有 `__consumer_offsets`。消費者群組在這個 topic 中的 partition 沒有 leader 時，該群組讀不到任何訊息。請加上 `kafka-topics --describe --topic __consumer_offsets` 的輸出
import-no-min-isr = 沒有 topic 顯示 `min.insync.replicas`，因此視為 1。如果 broker 設定了它，請加上它們的 `server.properties`
import-needs-file = 這一行提到的 `{ $name }` 沒有被讀取。請加上該檔案
import-needs-resource = 缺少這個叢集的 `{ $kind }`。請加上包含它的檔案
import-no-cluster = 檔案沒有描述叢集，因此假設有三個 broker。請加上 `server.properties`、Compose 檔案或 `kafka-topics --describe` 的輸出
import-brokers-assumed = 檔案沒有說明 broker 的數量，因此假設有 { $count } 個。請加上其他 broker 的檔案或 `kafka-topics --describe` 的輸出
import-perhaps-msk = 如果這是 Amazon MSK 的配置，請加上 `aws kafka describe-cluster` 的輸出：MSK 的預設值不同，例如 `unclean.leader.election.enable=true`
import-other-version = Highwater 無法用 Kafka { $found } 模擬這個叢集，因此腳本使用 { $used }
import-no-zookeeper = 這個版本可能無法啟動：從 4.0 起，Kafka 不再使用 ZooKeeper。腳本使用 Kafka 3.9
import-too-few-brokers = Kafka 無法建立 `{ $topic }`：它需要 { $factor } 個 broker，而叢集只有 { $brokers } 個。腳本在每個 broker 上為它放一個副本
import-no-coordinator = 消費者群組無法啟動：`offsets.topic.replication.factor` 為 { $factor }，而 broker 只有 { $brokers } 個
import-groups = 從這些檔案無法判斷這個群組會重複讀取或略過什麼：這取決於已提交的 offset 和資料保留。在腳本中，它開始時沒有已提交的 offset
import-other-format = Highwater 不能讀取這種格式：{ $name }。請提供由它得到的 `server.properties` 或用戶端設定
import-own-keys = 這些鍵屬於 Highwater 不認識的 chart 或應用程式，不知道它們的作用。請提供 `helm template` 的輸出，或程式啟動時寫入日誌的設定
import-template = 這是範本。請先產生內容：`helm template CHART | highwater drill -`
import-overlay = 沒有套用這個 overlay。要評估它，請執行 `kubectl kustomize FOLDER | highwater drill -`
import-layer = 這個檔案可能覆蓋另一個檔案的值，但沒有被應用。請把 `helm template`、`docker compose config` 或 `aws kafka describe-cluster` 的輸出交給 Highwater
import-no-voter = 節點 { $node } 有 `controller` 角色，卻不在 `controller.quorum.voters` 中，所以 Kafka 不會啟動它。請把它加進去，或者移除這個角色
import-not-taken = `{ $name }` 沒有寫入腳本
import-ignored-by-strimzi = `{ $name }` 沒有作用：Strimzi 會自己設定它
import-fixed-by-express = `{ $name }` 不能取這個值：對於 Express broker，Amazon MSK 會自己設定它
import-unsafe-value = `{ $name }` 看起來不安全，而 Highwater 不知道它作用於什麼。請改成安全的值，或者改為檢查 `kafka-topics --describe` 的輸出和生產者的設定
import-chart-guessed = 根據這些鍵猜測 chart 的版本是 31 或更早。版本 32 的設定寫在 `overrideConfiguration` 下。要確定，請加上帶 `--version` 的 `helm install` 指令
import-profiles = 有些節點的 profile 沒有啟用，已略去：{ $names }
import-one-zookeeper = ZooKeeper 伺服器少於三台時，只要有一台離線，就選不出 leader
import-provisioned = 消費者群組依賴這個 topic，所以要等 provisioning 工作執行之後才能運作
import-several = 這些檔案中有多套配置。這是 { $name } 的腳本。要匯入其他的，請指定它的檔案：{ $others }
import-as-script = { $name } 不是腳本，因此已匯入。要查看腳本，請執行：{ $command }
import-in-script = 第 { $line } 行有錯誤：{ $error }。`highwater check` 會列出所有錯誤
import-not-listed = 清單中沒有 `{ $topic }` 的這個 partition。partition 不存在時，Kafka 會拒絕這個方案
import-not-followed = Highwater 無法判斷 `{ $name }` 對 Kafka 的設定有什麼影響。請提供 broker 啟動時寫入日誌的 `KafkaConfig values`，以及 `kafka-topics --describe` 的輸出
import-no-variables = `{ $name }` 不起作用：命令直接執行 `kafka-server-start`，它不會把變數轉成設定
import-standalone = 從 3.4 版起，Debezium 的映象用 `--standalone` 格式化每個節點，所以這些投票者不會組成同一個仲裁。需要多個控制器時請換用其他映象
import-unknown-voters = `controller.quorum.voters` 中有不指向對應節點的網址：{ $all } 箇中有 { $unknown } 個
import-outside-volume = `log.dirs` 或 `metadata.log.dir` 不在這個節點的持久卷內
import-unattached = 這份配置不起作用：叢集沒有引用它
import-unusable-volume = 這個節點的資料卷是隻讀的，或者另一個節點使用同一目錄，Kafka 可能無法啟動。請給每個節點一個自己的可寫目錄
import-other-cluster-id = 各節點的叢集 id 不同，可能無法組成一個叢集。請給所有節點相同的 id
import-removes-data = 這條命令可能在每次啟動時刪除節點的資料。請去掉其中的 `rm`

## What single failures do to a setup

drill-safe = 除故障切換外，任何單一故障都不會造成中斷，也不會遺失已確認的訊息。
drill-safe-down = { $who } 離線時，除故障切換外沒有中斷，也不會遺失已確認的訊息。
drill-found = 發現 { $count } 個問題。
drill-none-new = 發現 { $count } 個問題，基準中都已存在。
drill-some-new = 發現 { $all } 個問題，其中 { $new } 個不在基準中。
drill-cannot-tell-one = 無法判斷：缺少決定結果的資訊。
drill-cannot-tell-whole = 無法判斷：有些可能決定結果的檔案沒有讀取。
drill-all-pass = 從這些檔案看，{ $count } 套配置都沒有問題。
drill-all-known = { $count } 套配置都沒有基線之外的問題。
drill-some-open = { $all } 套配置中有 { $open } 套無法判斷。
drill-some-fail = { $all } 套配置中有 { $bad } 套存在問題。
drill-setups = { $count } 套配置
drill-of-setup = { $name }：{ $text }
drill-short-found = { $count } 個問題
drill-short-known = { $count } 個在基線中
drill-short-passed = 沒有問題
drill-short-cannot-tell = 無法判斷
drill-short-development = { $result }（開發用）
drill-development = 只有一個 broker，這是開發用的配置，本來就不能承受故障。
drill-open-nodes = 節點未知
drill-no-transactions = 目前交易無法啟動：{ $source }，而 broker 只有 { $brokers } 個。
drill-needs-more-brokers = 交易至少需要這麼多個 broker。
drill-add-voters = 新增角色為 `controller` 的節點，湊足三個，並在每個節點的 `controller.quorum.voters` 中寫上全部三個。靜態 quorum 在執行中不能這樣修改：需要建立新叢集，或者使用動態 quorum 和 `kafka-metadata-quorum.sh add-controller`。
drill-fixed-quorum = 這適用於新叢集：Strimzi 和 Bitnami 的 chart 不能改變執行中叢集的控制器數量。
drill-without-other-topics = 清單中沒有的 topic，以及只存放這些 topic 的 broker。
drill-without-context = 修改處旁邊有一行像是機密資訊，已略去。請用 `git apply --unidiff-zero` 套用這個 diff。
drill-missing = 缺少什麼
drill-not-read = 提到 Kafka 但沒有讀取的檔案
drill-steps = 其餘步驟，請依序進行
drill-patch = 修改
drill-no-edits = 沒有需要修改的地方。
drill-paste-more = 在這裡貼上另一個檔案，例如生產者的設定
drill-play = 看它如何發生
drill-add-msk-configuration = 在 { $file } 中，給叢集加上一個 MSK 組態，其中寫上：
drill-other-encoding = `git apply` 可能因編碼而拒絕 { $file }。請將它儲存為不帶 BOM 的 UTF-8 後重新執行，或手動修改。
drill-apply-elsewhere = 這些檔案不在目前的資料夾中。請用 `{ $command }` 套用這個 diff。
drill-only-here = 這項修改會損害使用同一檔案的另一套配置，請只對這一套修改。{ $change }
drill-reassign-existing = 用 `kafka-reassign-partitions.sh` 重新分配已經存在的 topic。在此之前，它們的副本不會改變。
drill-check-first = 用 `kafka-topics.sh --describe` 確認每個 topic 的 ISR 中都有三個副本，且沒有兩個在同一機架。不符合的請先重新分配，否則下面的修改可能使其無法寫入。
drill-existing-transactions = 如果 `__transaction_state` 已經存在，它會保留原來的最小值，直到你執行：
drill-check-volumes = 部署這些修改之前，請確認 Kafka 的資料在持久化的 volume 上：容器被替換時，其他資料都會遺失。然後逐一替換節點。
drill-check-brokers = 增加副本之前，請確認至少有三個 broker：檔案中沒有寫明。broker 不夠時，Kafka 無法建立這些 topic。
drill-only-steps = 沒有修補檔：這些修改需要手動完成。
drill-details = 詳情
drill-get-patch = 要得到包含全部修改的修補檔，請執行：{ $command }
drill-column-setup = 配置
drill-column-result = 結果
drill-column-cluster = 叢集
drill-known = 基準中已有
drill-setup = Kafka { $version }：{ $parts }
drill-assumed-version = { $version }（假設）
drill-controllers = { $count } 個控制器
drill-racks = { $count } 個機架
drill-partitions = { $count } 個 partition
drill-unknown-node = 沒有節點 { $id }。現有的節點是 { $known }
drill-and = { $first } 和 { $last }
drill-clause-separator = ；
drill-writes = 寫入
drill-writes-with-all = `acks=all` 的寫入
drill-reads = 讀取
drill-groups = 消費者群組
drill-transactions = 交易
drill-elections = 選舉
drill-stop = { $what } 會中斷
drill-go-on = { $what } 照常進行
drill-can-be-lost = 已確認的訊息可能遺失
drill-brokers-named = broker { $ids }
drill-controllers-named = 控制器 { $ids }
drill-nodes-named = 節點 { $ids }
drill-any-of = { $nodes } 中的任何一個
drill-rack = 機架 { $name }
drill-any-rack = 機架 { $names } 中的任何一個
drill-now = 在目前狀態下，{ $effect }。
drill-now-with = 目前 { $who } 已離線，{ $effect }。
drill-after-plan = 重新分配之後，{ $effect }。
drill-with-down = { $who } 離線時，{ $effect }。
drill-with-down-after-plan = 重新分配之後，{ $who } 離線時，{ $effect }。
drill-plan-is-stuck = 重新分配無法完成。
drill-weak-acks = 生產者不等待 follower。如果 leader 故障，只有它才有的訊息就會遺失。
drill-unclean-election = 同步副本一個也不剩，unclean 選舉會選出缺少訊息的副本。
drill-only-broker = 叢集只有一個 broker。如果它的磁碟損壞，所有訊息也會遺失。
drill-no-majority = 控制器失去多數（{ $all } 個中需要 { $needed } 個）。恢復之前，無法選出 leader，ISR 也無法縮小，因此 `acks=all` 會一直等待離線的 broker。
drill-too-few-brokers = Kafka 無法建立有 { $factor } 個副本的 topic：broker 只有 { $brokers } 個。
drill-one-replica = 這些 partition 只有一個副本。如果它的磁碟損壞，其中的訊息也會遺失。
drill-high-minimum = 這些 partition 沒有多餘的副本：副本數為 { $replicas }，卻要求 { $minimum } 個保持同步。
drill-out-of-sync = 這些 partition 已經有副本離線或未同步。
drill-same-rack = 這些 partition 有太多副本位於同一個機架。
drill-too-many-down = 這些 partition 有太多副本位於這些 broker 上。
drill-stuck-plan = 它要在離線或不存在的 broker 上增加副本，或者要移動沒有 leader 的 partition。
drill-of-offsets = 每個消費者群組都需要這個 topic 的一個 partition 來再平衡和提交 offset。
drill-affected = 受影響：{ $topics }
drill-affected-groups = 使用這些 partition 的群組：{ $groups }
drill-topic = `{ $name }`（{ $partitions }）
drill-new-topics = 新建的 topic
drill-safe-so-far = 就這些檔案而言，除故障切換外，任何單一故障都不會造成中斷，也不會遺失已確認的訊息。
drill-assumed-cluster = 假設有三個 broker、三個副本和 `min.insync.replicas=2`
drill-further-crash = leader 也會崩潰，以便看到沒有新的 leader 當選。
drill-more-topics = 另外 { $count } 個 topic
drill-source = `{ $setting }`（{ $origin }）
drill-change-lines = 將 { $file } 第 { $lines } 行改為：
drill-add-line = 在 { $file } 中加上：
drill-add-at-line = 在 { $file } 第 { $line } 行加上：
drill-add-under = 在 { $file } 的 `{ $key }` 下加上：
drill-add-variable = 在 { $file } 中，為每個 Kafka 服務的 environment 加上：
drill-add-property = 在 { $file } 和其他節點的檔案中加上：
drill-add-to-command = 為 { $file } 中的指令加上：
drill-add-to-values = 在用 `-f` 傳給 Helm 的檔案中，在 `{ $key }` 下加上：
drill-add-to-servers = 在每個節點的 `server.properties` 中加上：
drill-add-to-producer = 在生產者的設定中加上：
drill-run = 執行：
drill-reassign-all = 用 `kafka-reassign-partitions.sh` 和這個方案重新分配：
drill-reassign-some = 用 `kafka-reassign-partitions.sh` 重新分配。這是前三個 partition 的方案：
drill-existing-topics = 已經存在的 topic 在重新分配之前，副本不會改變。
drill-other-topics = 對其他 topic 做同樣的修改。
drill-add-brokers = 用於正式環境時，請執行三個 broker，並給每個 topic 三個副本。
drill-rather-add-brokers = 這樣一次寫入可能只存一份。更安全的做法是執行三個 broker，使用三個副本。
drill-catch-up = 在其他節點離線之前，先讓 { $brokers } 恢復運作並重新同步。
drill-start-first = 先啟動 { $brokers }。
drill-more-racks = 使用更多機架。有三個機架、三個副本和 `min.insync.replicas=2` 時，任何一個機架都可以故障。
drill-fewer-down = 每次讓更少的節點離線。
drill-change-plan = 先啟動該 broker，或者修改方案。
drill-three-controllers = 執行三個控制器，這樣可以容忍一個故障。
drill-three-zookeepers = 執行三個 ZooKeeper 伺服器，這樣可以容忍一個故障，並在 `zookeeper.connect` 中列出全部三個。
drill-three-zookeeper-replicas = 把 `spec.zookeeper.replicas` 設為 3，這樣可以容忍一個 ZooKeeper 伺服器故障。
drill-zookeeper-down = 一個 ZooKeeper 伺服器離線時，選舉會中斷。
drill-start-controllers = 啟動已離線的控制器：{ $ids }。
drill-controllers-in-three-racks = 把控制器分散到三個機架。第三個機架不需要 broker。
drill-restart-stops = 重新啟動 { $who } 會造成中斷。
drill-restart-stops-these = 重新啟動 { $who } 會中斷{ $what }。
drill-restart-groups = 以下每組中的 broker 可以同時重新啟動，每次一組：{ $groups }
drill-restart-one = 可以重新啟動 { $who }。
drill-restart-singly = 可以重新啟動 { $who }，但每次只能一個。
drill-remark = { $source }：{ $consequence }
drill-unclean-is-on = 如果再有故障使最後一個同步副本離線，unclean 選舉會遺失訊息。
drill-low-minimum = ISR 中只剩 leader 時，它仍會確認 `acks=all` 的寫入。再有故障就可能遺失這些訊息。
drill-gives-up = 生產者可能在故障切換期間放棄。這些訊息會缺少，但從未被確認，因此請檢查每個傳送結果中的錯誤。
drill-without-producer = 你的生產者：假設為 `acks=all`。使用 `acks=1` 時，任何 leader 崩潰都可能遺失訊息。請加上生產者的設定。
drill-without-offsets = 消費者群組：它們依賴 `__consumer_offsets` 中各自的 partition，而檔案中沒有這個 topic。請加上它的清單。
drill-without-enough-brokers = 消費者群組：`offsets.topic.replication.factor` 為 { $count }，broker 少於這個數時它們無法啟動。請加上 `__consumer_offsets` 的清單。
drill-without-positions = 消費者會重複讀取或略過什麼：這取決於它已提交的 offset 和 topic 的資料保留。
drill-resets-to-earliest = 使用 `auto.offset.reset=earliest` 時，如果已提交的 offset 不存在或超出範圍，群組會重新讀取所有保留的訊息。
drill-resets-to-latest = 使用 `auto.offset.reset=latest` 時，如果已提交的 offset 不存在或超出範圍，群組會略過所有尚未讀取的訊息。
drill-without-controllers = 控制器或 ZooKeeper：假設它們始終保有多數。
drill-without-racks = 機架或可用區的故障：沒有 broker 設定了 `broker.rack`。
drill-without-controllers-racks = 哪些控制器會隨機架一起故障：檔案沒有說明它們的位置。
drill-without-placement = 副本的實際位置：以 Kafka 可能選擇的最差位置計算。請加上 `kafka-topics --describe` 的輸出。
drill-without-actions = 腳本自己的操作和 `feature` 行。
drill-other-failures = 更多的故障、斷電、磁碟寫滿或變慢、鏈路切斷、負載，以及 Kafka 的缺陷。
drill-stand-in = 這裡用一個生產者代替協調器，協調器以 acks=all 寫入這個 topic。
drill-waits-for-coordinator = 這個消費者每次提交都要等待，因此會停止。如果使用自動提交，它會繼續讀取，直到重新啟動或再平衡。
drill-is-partition = 這是你的 topic 的 partition { $number }。
drill-is-out-of-sync = 它目前未同步
drill-is-down-already = 目前已離線
drill-is-behind = follower 總會落後片刻
drill-tried = 嘗試過的情況
drill-restarts = 重新啟動
drill-remarks = 有風險的設定
drill-not-judged = 未評估
drill-warnings = 關於這些檔案
drill-see-it = 要查看某個問題如何發生，請執行：{ $command }
drill-script = 示範這個問題的腳本
drill-invitation = 貼上或拖入 Compose 檔案、Helm values、properties 或 topic 清單，看看一個故障會造成什麼後果。也可以拖入 broker 的日誌，看看發生了什麼；或者貼上一個錯誤，看看它的含義。任何內容都不會離開你的瀏覽器。
drill-paste-here = 在這裡貼上檔案或錯誤
drill-choose-files = 選擇檔案
drill-choose-folder = 選擇資料夾
drill-stopped-reading = 已停止讀取。
drill-try-example = 試試範例
drill-pasted = 貼上的文字
drill-remove = 移除
drill-reading = 正在讀取…
drill-open-script = 把整個配置作為腳本開啟
drill-not-loaded = 無法讀取這些檔案。請檢查網路連線，然後再試一次。
drill-try-again = 再試一次
drill-no-quorum = 按現狀，叢集無法啟動：它的控制器無法訪問。
drill-small-quorum = 有的控制器無法訪問，所以其餘節點能承受的故障更少。
drill-name-services = 在每個節點上，為每個投票者寫上它自己的主機名和控制器監聽器的埠。各節點必須在同一網路中。
drill-replaced-loses = 重建容器時，其中的訊息會遺失。
drill-move-data = 把 `log.dirs` 和 `metadata.log.dir`（如果有）放在已掛載的持久卷內。請先停止節點上的 Kafka 並把資料複製過去：這項修改會重建容器。
drill-without-surroundings = 用戶端能否訪問監聽網址、檔案之外的主機名，以及沒有卷的容器中的資料。
drill-looks-safe = { $file } 未被讀取。其中副本和 `acks` 的取值在三個 broker 上是安全的。
drill-unread-count = 提到 Kafka 但未讀取的檔案：{ $files } 個。`--json` 會列出它們。
drill-may-decide = 這個檔案可能配置了 broker、副本或 `acks`，但 Highwater 無法讀取。請提供這個檔案最終產生的設定
drill-accepted = 沒有新問題。基線接受了無法判斷的部分。
drill-old-baseline = 基線沒有說明其中的問題屬於哪套配置，所以沒有使用。請用 `--json` 重新產生。
drill-how-to-accept = 要跳過這些內容，請使用 `--exclude`，或用 `--baseline` 接受它們。
drill-quarkus-transactions = 程式碼中通過 `KafkaTransactions` 使用的通道已經是 `acks=all`。
drill-add-to-connect = 在 { $file } 中，新增到 Kafka Connect 的環境變數：
drill-asks-caller = { $file } 建立的 topic：它們的副本數由執行它的人選擇。

## Links to scripts that cannot be read or made

link-empty = 其中沒有腳本
link-too-long = 太長（{ $megabytes } MB，最多 4 MB）
link-no-tag = 這不是 Highwater 的連結：缺少 `d1:` 這樣的編碼標記
link-unknown-tag = 它由更新版本的 Highwater 產生（`{ $tag }`）
link-truncated = 結尾缺失
link-damaged = 它在傳遞中被更動
link-not-text = 其中的內容不是文字
link-script-too-long = 腳本過長，連結最多容納 1 MB
link-not-faithful = 連結開啟後不會是同一份腳本，請回報此腳本
link-secret-masked = { $place }：密碼或金鑰在連結中已以 `***` 取代
unreadable-too-large = 它超過了 { $mebibytes } MiB 的上限
unreadable-too-large-help = 請確認檔案沒有選錯
unreadable-encoding = 第 { $line } 行不是 UTF-8 或 UTF-16 文字
unreadable-encoding-help = 請存成 UTF-8 純文字，不要用 GBK、Big5 或「ANSI」

# $scripts, $problems, $drawn
docs-summary = 已檢查腳本：{ $scripts }。問題：{ $problems }。已繪製圖片：{ $drawn }。
docs-plain = 沒有圖片的腳本：{ $count }。用 --add-pictures 可以加上圖片。
docs-drew = 已繪製 { $file }
docs-waiting = 現在等點擊後才載入的插圖：{ $count }
docs-describe = 請檢查圖片的替代文字，圖片內容：{ $sentence }
# $expectation, $found
docs-unmet = 斷言 { $expectation } 未通過，實際為 { $found }
docs-holds = 腳本標有 `fails`，但它的斷言全部通過
docs-missing = 缺少圖片 { $file }
docs-outdated = 圖片 { $file } 與腳本不符
docs-renew = 執行不帶 --check 的 `highwater docs`，然後提交圖片。
docs-foreign = 未更動 { $file }：它不是 `highwater docs` 畫的
docs-outside = { $file } 不在你指定的資料夾內
docs-outside-help = 請移動它，或指定一個包含它的資料夾。
docs-shared = 圖片 { $file } 已經用於 { $place } 的腳本
docs-shared-help = 請給每個腳本單獨的圖片。
docs-indented = 未檢查：縮排這麼多的區塊標記，Markdown 會當成文字顯示
docs-no-fence = 這一行像是腳本的開頭，但不是區塊標記
docs-no-fence-help = 請用三個半形反引號重新輸入這一行。
docs-empty = 腳本是空的
docs-empty-help = 請把腳本寫在程式碼區塊裡，或者刪掉這個區塊。
docs-no-script = 這張插圖沒有腳本
docs-no-script-help = 請把這個元素緊接著放在 `hw` 程式碼區塊下方。
docs-no-mkdocs-fence = 語言名稱後面還有別的詞時，MkDocs 不把這一行當作程式碼區塊的開頭
docs-no-mkdocs-fence-help = 只寫 ```hw。要標記 `fails`，請在腳本裡加一行註解 `# fails`。
site-drawing = 正在繪製頁面
site-written = { $folder } 裡有 Highwater 網頁、用於插圖的 high-water.js，以及 { $count } 個介紹範例和錯誤的頁面。
site-removed = 刪除了上一次寫出的 { $count } 個檔案。
site-no-base = 要產生預覽圖和網站地圖，請用 --base 提供這個資料夾的網址。
site-no-font = 沒有安裝常用字型，所以預覽圖裡沒有文字。請安裝 Noto Sans，然後再執行一次。
site-no-han-font = 沒有安裝中文字型，所以中文頁面使用英文的預覽圖。可以安裝 Noto Sans CJK。
site-about = 看看 Kafka 的 broker 故障時，你的資料會怎樣。
site-examples = 範例
site-errors = 錯誤
site-all-examples = 用範例看 Kafka 的故障
site-all-errors = Kafka 的錯誤和警示
site-question = Kafka 的 { $name } 是什麼意思？
site-card = 在 Kafka 裡的含義、原因，以及該檢查什麼
site-simulated = 以上數字來自這個腳本的模擬執行：
site-expectations = 腳本的斷言
site-sources = 延伸閱讀：
site-open = 開啟 Highwater
progress-working = 處理中
progress-files = 逐一處理檔案
progress-running = 正在執行腳本
progress-checking = 正在檢查腳本
progress-searching = 正在嘗試故障
progress-advising = 正在嘗試設定
progress-finding-causes = 正在試驗哪些故障是必需的

open-at = Highwater 已在此開啟：{ $address }
open-by-hand = 請在瀏覽器中開啟：{ $address }
open-saves = 你的修改會儲存到 { $file }。
open-read-only = { $file } 是唯讀的。你的修改會儲存到它旁邊的副本中。
open-stop = 按 Ctrl+C 停止。
# $file, $copy
open-copied = { $file } 已被其他程式修改。你的版本現在存在 { $copy } 中。
open-copied-read-only = { $file } 是唯讀的。你的版本現在在 { $copy } 中。
open-not-saved = 無法儲存 { $file }，腳本已留在瀏覽器中。請確認「highwater open」還在執行，終端機裡有更多說明。

## Lessons: answers to choose from

lesson-none = 無
lesson-no = 不會
lesson-yes = 會
lesson-failures = 故障保持不變

## Lessons: what is wrong with one, for its author

lesson-no-title = 課程沒有標題
lesson-no-title-help = 在檔案開頭寫 `# 標題`
lesson-second-title = 這是第二個標題
lesson-second-help = 用 `## 小標題` 開始下一步
lesson-markup = 課程無法顯示這種內容
lesson-markup-help = 可以用段落、清單、連結、**粗體**、*斜體*、`程式碼`，以及 # 和 ## 標題
lesson-unknown-block = 課程沒有 ```{ $info } 這種程式碼區塊
lesson-second-block = 這一步已經有 ```{ $info } 程式碼區塊
lesson-open-block = 這個程式碼區塊沒有結束
lesson-open-block-help = 在它下面單獨寫一行 ```
lesson-heading = 這一行看起來像標題，其實不是
lesson-heading-help = 標題前寫 # 和一個空格，步驟前寫 ## 和一個空格
lesson-block-help = 起始腳本寫 ```hw，目標寫 ```hw goal，答案寫 ```hw solution
lesson-no-script = 這一步沒有起始腳本
lesson-no-goal = 這一步有答案，但沒有目標
lesson-no-goal-help = 加上 ```hw goal 程式碼區塊，裡面寫 `expect` 行
lesson-no-solution = 這一步有目標，但沒有答案
lesson-no-solution-help = 加上 ```hw solution 程式碼區塊，裡面寫完整腳本
lesson-not-expect = 目標裡只能有 `expect` 行
lesson-not-expect-help = 把這一行移到腳本裡
lesson-met-at-start = 起始腳本已經達到這個目標
lesson-met-at-start-help = 換一個要修改腳本才能達到的目標
lesson-missed = 答案沒有達到這個目標：執行結果是 { $found }
lesson-missed-help = 修改目標或答案
lesson-no-measure = 執行無法檢驗這個答案
lesson-no-measure-help = 行尾寫上指標和它的值，例如 leader of orders/0 = 2
lesson-several-answers = 這個問題有不只一個正確答案
lesson-several-answers-help = 行尾寫 `=` 和一個值；問「有沒有」時寫 `> 0`
lesson-wrong-answer = 這個答案不對：執行結果是 { $found }
lesson-wrong-answer-help = 改成這個值，或者修改腳本
lesson-not-listed = 下方的答案清單中必須恰好有一項是執行得出的 { $value }
lesson-not-listed-help = 每個答案的寫法與 `=` 之後相同；若清單不是答案，先在它上方寫一行文字
lesson-too-long = 執行達到了上限
lesson-too-long-help = 縮短執行時間，或降低生產者的速率
lesson-too-large = 課程太大：連同每一步的腳本，上限是 { $bytes } 位元組
lesson-too-large-help = 請把它分成幾堂課

## Lessons: goals as sentences

goal-cluster = 叢集
goal-on-broker = broker { $broker } 上 { $subject }
goal-at = { $time } 時，{ $sentence }
goal-at-end = 執行結束時，{ $sentence }
goal-none = 為 0 筆
goal-some = 至少 1 筆
goal-exactly = 正好 { $count } 筆
goal-not-exactly = 不是 { $count } 筆
goal-fewer = 少於 { $count } 筆
goal-up-to = 不超過 { $count } 筆
goal-more = 超過 { $count } 筆
goal-no-fewer = 至少 { $count } 筆
goal-produced = 已傳送的訊息{ $records }
goal-acknowledged = 已確認的訊息{ $records }
goal-refused = 被拒絕的訊息{ $records }
goal-timed-out = 結果未知的訊息{ $records }
goal-pending = 等待回應的訊息{ $records }
goal-lost = 遺失的訊息{ $records }
goal-at-risk = 有遺失風險的訊息{ $records }
goal-duplicated = 重複的訊息{ $records }
goal-failed-but-present = 被拒絕或逾時卻已寫入日誌的訊息{ $records }
goal-is-none = { $what }：無
goal-is-some = { $what }：至少一個
goal-is = { $what } 是 { $value }
goal-is-not = { $what } 不是 { $value }
goal-below = { $what } 小於 { $value }
goal-at-most = { $what } 不超過 { $value }
goal-above = { $what } 大於 { $value }
goal-at-least = { $what } 至少為 { $value }
goal-includes = { $what } 包含 { $value }
goal-excludes = { $what } 不包含 { $value }
goal-leader = { $subject } 的 leader
goal-leader-epoch = { $subject } 的 leader epoch
goal-partition-epoch = { $subject } 的 partition epoch
goal-isr = { $subject } 的 ISR
goal-elr = { $subject } 的 ELR
goal-last-known-leader = { $subject } 最後已知的 leader
goal-replicas = { $subject } 的副本清單
goal-isr-size = { $subject } 的 ISR 中的副本數
goal-high-watermark = { $subject } 的高水位
goal-log-end = { $subject } 的日誌末端（LEO）
goal-truncated = { $subject } 被截斷的訊息數
goal-leaderless = { $subject } 沒有 leader 的時間
goal-leaders = { $subject } 的 leader 數
goal-unclean-elections = { $subject } 的 unclean 選舉次數
goal-diverged = { $subject } 各副本不一致的 offset
goal-lost-values = { $subject } 遺失的訊息
goal-duplicated-values = { $subject } 重複的訊息
goal-errors = { $subject } 收到的錯誤
goal-position = { $subject } 的位置
goal-read = { $subject } 讀到的訊息數
goal-processed = 處理的訊息{ $records }
goal-skipped = 跳過的訊息{ $records }
goal-repeated = 重複處理的訊息{ $records }
goal-reordered = 亂序的訊息{ $records }
goal-aborted = 已中止的訊息{ $records }
goal-hanging = 懸置在交易中的訊息{ $records }
goal-hidden = 已提交卻被隱藏的訊息{ $records }
goal-exposed = 未提交卻可見的訊息{ $records }
goal-written = 輸出中不同的訊息{ $records }
goal-different = { $count }
goal-written-again = 在輸出中重複的訊息{ $records }
goal-unwritten = 輸出中缺少的訊息{ $records }
goal-last-stable-offset = { $subject } 的最後穩定 offset
goal-committed-offset = 消費者群組 { $subject } 的已提交 offset
goal-lag = 消費者群組 { $subject } 的消費延遲
goal-rebalances = 消費者群組 { $subject } 的再平衡次數

signpost-script = { $name } 是腳本。要查看結果，請執行：{ $command }
signpost-setup = { $name } 是一套配置。要查看它能承受哪些故障，請執行：{ $command }
signpost-folder = { $name } 是資料夾。要檢查其中的配置，請執行：{ $command }
signpost-document = { $name } 是文件。用 `{ $docs }` 檢查其中的腳本；如果是課程，用 `{ $lesson }`。
signpost-error = 要了解這個錯誤的意思，請執行：{ $command }
signpost-not-checked = 未檢查：{ $name } 不是腳本。配置請用 `highwater drill` 檢查，日誌請用 `highwater incident` 讀取。

## Waits: a sentence for each kind

wait-response = { $who } 在等待 { $whom } 的回應。
wait-retry = { $who } 不斷嘗試連線 { $whom }。
wait-backoff = { $who } 在等待下一次重試。
wait-metadata = { $who } 只能向 { $whom } 請求 metadata。
wait-metadata-age = { $who } 沒有收到錯誤，因此沒有更新 metadata。
wait-earlier-records = { $who } 的訊息排在發往 { $partition } 的訊息之後。
wait-client-failed = { $who } 遇到致命錯誤後已停止工作。
wait-read-replica = { $who } 正從 follower（{ $whom }）讀取。
wait-log-end = 消費者的位置 { $detail } 超出了 { $who } 的日誌末尾。
wait-followers = { $whom } 在 ISR 中，{ $who } 必須等其複製後才能提交 { $partition } 的訊息。
wait-recent-followers = { $who } 必須等 { $whom } 複製後才能提交 { $partition } 的訊息：ISR 之外的副本，只要最近追上過，也要等。
wait-min-isr = { $partition } 的 ISR 是 { $whom }，而 acks=all 需要 { $detail } 個同步副本（min.insync.replicas）。
wait-acks = { $partition } 的 ISR 是 { $whom }，不滿足 acks={ $detail }。
wait-high-watermark-check = { $who } 此時已可提交等待中的訊息，但 leader 只在寫入、拉取或 ISR 變化之後才檢查。
wait-earlier-request = { $who } 按順序處理同一連線上的請求，而更早的一次對 { $partition } 的寫入還在等待。
wait-isr-change = { $who } 已提議新的 ISR，正在等待控制器確認。
wait-metadata-update = { $who } 還不知道控制器對 { $partition } 的最新變更。
wait-catch-up = { $who } 還沒有追上 { $whom }。
wait-leader-throttle = { $whom } 為遵守 leader.replication.throttled.rate（{ $detail }/s）而對 { $who } 限流；ISR 中的 follower 拉取的資料也計算在內。
wait-follower-throttle = { $who } 為遵守 follower.replication.throttled.rate（{ $detail }/s）而延後拉取。
wait-in-sync = { $whom } 必須先加入 { $partition } 的 ISR。
wait-registration = 舊 process 的 session 還在，{ $who } 無法註冊。
wait-log-recovery = { $who } 正在載入日誌。
wait-unclean-recovery = { $who } 沒有正常關閉，必須先恢復 { $detail } 日誌。
wait-repeated-recovery = 上次恢復被中斷，{ $who } 必須從頭恢復 { $detail } 日誌。
wait-shutdown = { $who } 在等待控制器同意關閉。
wait-broker-session = { $who } 在等待 { $whom } 的 session 過期。
wait-new-broker-session = { $who } 開始工作時給了 { $whom } 一個完整的新 session，現在要等它過期。
wait-eligible-replica = { $partition } 沒有 leader，只有 { $whom } 可以當選。
wait-out-of-sync = { $whom } 在執行，但未同步（unclean.leader.election.enable=false）。
wait-unclean-election = 此時已允許 unclean 選舉，但 { $who } 還沒有嘗試。
wait-new-leader = { $partition } 的 leader 是 { $whom }，但 { $who } 還沒有轉向它。
wait-controller = 沒有 { $whom }，就無法選舉 leader，也無法加入或移除 broker。
wait-quorum = { $detail } 個控制器中，能互相通訊的不到多數，因此無法變更 leader 或 ISR。
wait-controller-election = 必須先選出新的活躍控制器。控制器經過 controller.quorum.fetch.timeout.ms（{ $detail }）才放棄原來的那個。
wait-group-coordinator = { $who } 需要組協調器，即 { $partition } 的 leader。
wait-commit = { $who } 只在等待協調器（{ $partition } 的 leader）對提交的回應，不做別的事。
wait-internal-topic = { $who } 找不到協調器：叢集的 broker 數少於協調器所用 topic 的副本數（offsets.topic.replication.factor、transaction.state.log.replication.factor）。
wait-member-session = 協調器在等待 { $whom } 的 session 過期。
wait-old-member-session = { $whom } 已作為新成員回來，協調器在等待舊成員的 session 過期。
wait-rebalance = 消費者群組的再平衡在等待 { $whom }。
wait-initial-rebalance = 消費者群組此前為空，因此協調器在等待更多成員加入。
wait-heartbeat = { $who } 要到下一次心跳才能得知變化。
wait-processing = { $who } 還在處理上一次 poll 的訊息。
wait-output = { $who } 在等待自己的生產者。
wait-no-member = 消費者群組沒有正在執行的成員。
wait-transaction-coordinator = { $who } 需要交易協調器，即 { $partition } 的 leader。
wait-open-transaction = { $whom } 的交易尚未結束，{ $partition } 的最後穩定 offset（LSO）無法前進，而 read_committed 只讀到這裡。
wait-transaction-end = 只有生產者提交或中止，或者逾時，交易才會結束。
wait-marker = 交易結果已定，但 { $who } 還沒有把交易標記寫入 { $partition }。
wait-lost-marker = 沒有協調器會為這個交易傳送交易標記。
wait-down = { $who } 離線。
wait-power-off = { $who } 處於斷電狀態。
wait-paused = { $who } 處於暫停狀態。
wait-starting = { $who } 還在啟動。
wait-log-dir-failed = { $who } 上存放 { $partition } 的磁碟已故障。
wait-disk-full = { $who } 的磁碟已滿。
wait-log-dir-offline = { $who } 的磁碟曾經寫滿，日誌目錄在重新啟動前一直離線。
wait-slow-disk = { $who } 每次寫磁碟需要 { $detail }。
wait-slow-broker = { $who } 處理每個請求需要 { $detail }。
wait-backlog = { $who } 還在完成變慢時開始的工作。
wait-cut = { $who } 與 { $whom } 之間無法通訊。
wait-requests-cut = { $who } 的請求到不了 { $whom }。
wait-responses-cut = { $who } 的請求到達了 { $whom }，但回應被切斷的鏈路擋住了。
wait-slow-link = { $who } 與 { $whom } 之間的鏈路延遲為 { $detail }。
wait-bandwidth = { $who } 與 { $whom } 之間的鏈路每秒只能傳輸 { $detail } 位元組。
wait-dead-connection = 斷電的機器不會關閉連線，因此 { $who } 還在使用與 { $whom } 的舊連線。
wait-isr-join = { $who } 已有全部訊息，還需再拉取一次才能回到 ISR。
wait-no-controller = 沒有 broker 擔任控制器，因此無法更換 leader。
wait-sending = { $who } 繼續向 { $whom } 傳送：acks=0 時它不等回應，只有連線關閉才會察覺。
wait-isr-write = { $who } 正在把新的 ISR 寫入 ZooKeeper。在此期間 leader 持有 partition 的鎖，不追加任何訊息。
wait-state-min-isr = { $partition } 的 ISR 是 { $whom }，而協調器寫日誌需要 { $detail } 個同步副本（transaction.state.log.min.isr）。
wait-takeover = { $who } 申請的交易 id 仍被 { $whom } 使用。協調器只在沒有未結束的交易時才批准，並會先中止每個未結束的交易。
wait-next-commit = 協調器已可用，但 { $who } 只按固定間隔提交（auto.commit.interval.ms）。
wait-first-election = 控制器必須先選出活躍的控制器。
wait-abort = { $who } 的交易已失敗，在應用中止它之前，每次寫入都會失敗。
wait-only-coordinator = 沒有協調器（{ $partition } 的 leader），交易無法結束。

## Waits: the notes in the picture

awaited-response = 等待 { $whom }
awaited-retry = 正在重試
awaited-backoff = 等待重試
awaited-metadata = 需要 metadata
awaited-metadata-age = metadata 已過時
awaited-earlier-records = 排在 { $partition } 之後
awaited-earlier-request = 排在 { $partition } 之後
awaited-read-replica = 等待 { $whom }
awaited-followers = 等待 { $whom }
awaited-recent-followers = 等待 { $whom }
awaited-high-watermark-check = 等待寫入或拉取
awaited-isr-change = 等待新的 ISR
awaited-metadata-update = metadata 已過時
awaited-registration = 等待舊 session 過期
awaited-log-recovery = 正在載入日誌
awaited-new-leader = 還沒找到 { $whom }
awaited-group-coordinator = 等待協調器
awaited-commit = 等待提交
awaited-transaction-coordinator = 等待協調器
awaited-open-transaction = 等待交易結束
awaited-heartbeat = 等待心跳
awaited-output = 等待生產者
awaited-dead-connection = 連線已失效
awaited-isr-write = 等待 ZooKeeper

## The life of records: a sentence for each stage

life-acked-alone = leader（{ $who }）沒有等待 follower，就確認了 { $whom } 的 { $count } 筆訊息（{ $detail }）。
life-acked-by-only-replica = { $who } 確認了 { $whom } 的 { $count } 筆訊息。它是唯一的副本，因此 { $detail } 不必等待其他副本。
life-acked-by-isr = leader（{ $who }）確認了 { $whom } 的 { $count } 筆訊息（{ $detail }）。
life-acked-by-fewer = leader（{ $who }）在 ISR 為 { $whom } 時確認了 { $count } 筆訊息。在 { $detail } 下，這已滿足 acks=all。
life-acked-unaware = { $who } 不知道自己已不是 leader，又接受了 { $whom } 的 { $count } 筆訊息（{ $detail }）。生產者沒有收到錯誤，因此沒有尋找新的 leader。
life-unasked = leader（{ $who }）寫入了 { $whom } 的 { $count } 筆訊息，生產者不等待回應（{ $detail }）。
life-never-written = { $who } 發出的 { $count } 筆訊息沒有被任何 leader 寫入。acks=0 時，訊息一發出就算已確認。
life-written = { $who } 寫入了 { $whom } 的 { $count } 筆訊息。
life-first-written = { $who } 寫入了 { $whom } 的 { $count } 筆訊息。
life-written-again = { $who } 又寫入了 { $count } 筆重複的訊息。
life-written-late = { $who } 把 { $count } 筆訊息寫在了更晚的訊息之後。
life-expired = { $detail } 到期，{ $who } 放棄了 { $count } 筆訊息。
life-blocked = { $who } 的 `send` 在 { $detail } 之後失敗，涉及 { $count } 筆訊息。緩衝區已滿（buffer.memory）或 topic 未知時，它會阻塞。
life-out-of-retries = { $who } 收到 { $whom } 後已沒有重試次數（{ $detail }），放棄了 { $count } 筆訊息。
life-refused = { $who } 的 { $count } 筆訊息因 { $whom } 而失敗，生產者沒有重試。
life-died = { $who } 結束時，還有 { $count } 筆訊息沒有收到回應。
life-sent = 應用程式把 { $count } 筆訊息交給了 { $who }。
life-unanswered = { $who } 在 { $detail } 內沒有收到回應，於是重試。
life-retried = { $who } 收到 { $whom }，於是重試。
life-read = { $who } 讀到了其中 { $count } 筆。
life-truncated = { $who } 從日誌中截斷了其中 { $count } 筆。
life-unflushed = { $who } 因斷電遺失了其中 { $count } 筆：Kafka 不等待 flush 到磁碟。
life-disk-lost = { $who } 的日誌沒了，其中 { $count } 筆隨之遺失。
life-stranded = { $who } 仍有其中 { $count } 筆，但算數的是 leader 的日誌。
life-in-log = 其中 { $count } 筆仍然寫入了日誌。
life-not-in-log = 其中 { $count } 筆不在日誌中。
life-committed = { $who } 提交了其中 { $count } 筆所在的交易。
life-aborted = { $who } 中止了其中 { $count } 筆所在的交易。
life-session-expired = 經過 { $detail }，{ $who } 的 session 過期。
life-lagged = { $who } 的落後超過了 { $detail }。
life-elected = { $who } 成為 { $partition } 的 leader。
life-elected-unclean = { $who } 通過 unclean 選舉成為 { $partition } 的 leader。
life-leaderless = { $partition } 失去了 leader。
life-isr = { $partition } 的 ISR 變為 { $whom }。
life-lacked = 新 leader（{ $who }）缺少其中 { $count } 筆。
life-controller = { $who } 成為活躍控制器。
life-member-removed = 協調器把 { $who } 移出了消費者群組。
life-assigned = { $partition } 被分配給 { $who }。
life-timed-out = 協調器中止了交易。
life-taken-over = 新的生產者接管了交易 ID，交易因此中止。
life-elected-last-known = { $who } 是最後已知的 leader，再次成為 { $partition } 的 leader。
life-running = 隨後 { $who } 恢復執行。
life-marked = 交易標記寫入後，消費者得以繼續讀取。
life-copied = { $who } 複製了其中 { $count } 筆。
life-acked = leader（{ $who }）確認了 { $whom } 的 { $count } 筆訊息。
life-joined = { $who } 加入消費者群組，引發了再平衡。
life-left = { $who } 離開消費者群組，引發了再平衡。
life-revoked = { $who } 已交出 { $partition }。
life-only-replica = { $partition } 只有一個副本。
life-ineligible = { $who } 沒有正常關閉，因此不再有資格當選。
life-elected-last = { $who } 作為最後一個成員留在 ISR 中，因此成為 { $partition } 的 leader。
life-expelled = { $who } 超過 { $detail } 沒有心跳，已被協調器移出。
life-stayed-leader = { $who } 仍是 leader，因為用戶端的問題不會觸發選舉。
life-confirmed = 控制器確認了 leader 的提議。
life-cancelled = 協調器中止了其中 { $count } 筆。
life-fetched = 隨後 { $whom } 拉取到了訊息，高水位前進。
life-heard = 隨後這一變更傳到了 { $who }。
life-registered = { $who } 的新 process 得以註冊。
life-uncontrolled = { $who } 停止前沒有做任何交接（controlled.shutdown.enable=false）。
life-ended = 隨後 { $who } 的 process 結束。
life-loaded = { $who } 載入消費者群組時，給了每個成員一個完整的新 session。
life-unreplicated = leader 沒能在 { $detail } 內提交這些訊息，因此 { $who } 收到 REQUEST_TIMED_OUT，於是重試。

## Stories of harms

story-at = { $time }：{ $text }
story-setting = { $key }（{ $value }）
story-the-leader = leader（{ $broker }）
story-a-producer = 某個生產者
story-unknown = Highwater 無法判斷這段時間在等什麼。
story-found-leader = { $client } 需要找到新的 leader（{ $broker }）並重試。
story-tried-again = 障礙已經消除，{ $client } 只需重試。
story-retried = 其間，生產者因 { $errors } 而重試。
story-ran-out = 從 { $since } 算起，{ $setting } 在 { $time } 到期。
story-checked = 從 { $since } 算起，{ $setting } 在 { $end } 到期，下一次檢查在 { $time }。
story-pause-ended = 這類等待以 { $setting } 為基數。
story-open = 執行結束時仍是如此。
story-open-before = { $setting } 要到 { $time } 才生效，執行在此之前就結束了。
story-started = 隨後 { $node } 啟動。
story-resumed = 隨後 { $node } 恢復。
story-healed = 隨後鏈路恢復。
story-repaired = 隨後 { $node } 恢復正常。
story-freed = 隨後 { $node } 的磁碟又有了空間。
story-roll = 滾動重啟在 { $time } 開始
story-scoped = { $scope }：{ $text }
story-of-client = { $client } 的 { $partition }
story-likewise = { $first }（{ $others } 與此類似）
story-more = 另外 { $count } 個
story-more-outages = 另有 { $count } 次中斷未在此列出，最長 { $length }。
story-more-records = 另有 { $count } 筆訊息未在此列出。
story-in-all = 這種情況出現了 { $count } 次，共 { $length }。
story-meanwhile = 寫入變慢但沒有停止：其間有 { $count } 筆訊息得到確認。
story-long-poll = 一次 poll 回傳了 { $count } 筆訊息。每條 { $each }，共需處理 { $length }。
story-timing = 這取決於時機：在一秒之內為故障嘗試了 { $tried } 個時刻，其中 { $count } 個會出現這種結果。
story-only-shifts = 去掉 { $lines }，在鄰近的時刻也會出現這種結果。
story-last-heartbeat = { $time } 的最後一次心跳
story-last-caught-up = follower 最後一次追上（{ $time }）
story-still-waited = { $client } 仍在等待 { $broker }。
story-requested = 隨後管理員執行了 `{ $action }`。
story-progress = 在 { $partition } 上，消費者群組已處理了 offset { $position } 之前的訊息，已提交的 offset 是 { $committed }。
story-progress-uncommitted = 在 { $partition } 上，消費者群組已處理了 offset { $position } 之前的訊息，還沒有已提交的 offset。
story-heading = 經過
story-replay = 以下是重放。其中的故障和生產者是假設的，其他故障也可能與日誌相符。
story-fixed-timeout = 固定的逾時時間
story-before-timer = 此時 { $setting } 還沒有起作用。
story-hurried-roll = { $time } 開始滾動重啟，且不等每個 broker 恢復同步
story-since = { $time } 起：{ $text }
story-backlog = 這段時間應用傳送了 { $count } 筆訊息，於是排起了隊。
story-stayed-in-isr = { $brokers } 一直在 ISR 中：慢的 follower 只有超過 { $setting } 沒有追上才會被移出。
story-deleted = 此時日誌從 offset { $start } 開始：其中 { $deleted } 筆已按保留策略刪除，{ $kept } 筆仍在。
story-one-at-a-time = broker 一次只處理一個連線上的一個請求，而一個請求對每個 partition 只帶一個批次（batch.size）。
story-same-id = { $producer } 以相同的 transactional.id 啟動。
story-drained = 障礙已經消除，生產者在處理積壓的佇列。
story-whole-poll = 一個交易包含一次 poll 的全部內容：最多 max.poll.records（{ $count }）條，每條 { $each }。每次中止後，成員都回到已提交的 offset。
story-long-transactions = 應用每 { $length } 才提交一次（transaction.interval）。

## Short names of the harms that `diff` has no text for

harm-unwritten = 未寫入輸出
harm-exposed = 不應可見
harm-hanging = 交易懸掛
harm-never-read = 從未讀取的消費者群組
harm-diverged = 日誌不一致
harm-written-again = 重複輸出
harm-missed = 漏讀
harm-member-failed = 成員出錯
harm-looping = 原地迴圈
harm-producer-failed = 生產者失敗
harm-processed-out-of-order = 亂序處理
harm-read-aborted = 讀到已中止的訊息
harm-aborted = 已中止
harm-offset-went-back = offset 回退
harm-offset-beyond-end = offset 超出日誌
harm-slow = 最慢的寫入
harm-commits-stuck = 無法提交
harm-behind = 積壓
harm-leaderless = 沒有 leader
harm-read-and-gone = 讀到後消失
harm-processed-and-gone = 處理後消失
harm-unfinished = 未完成的操作
