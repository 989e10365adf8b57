// The layout of a sandbox. Its tasks stand beside the cluster if there is room, and else below it.

export const looks = new CSSStyleSheet();
looks.replaceSync(`
.sandbox{display:grid;grid-template:"settings" "stage" "status" "tasks" "charts"/minmax(0,1fr)}
.sandbox #top{display:none}
.sandbox #stage{grid-area:stage;margin:0}
.sandbox #timed{grid-area:charts}
.sandbox #chart{cursor:auto;pointer-events:none}
.sandbox :is(#settings,#tasks) :is(a,button){color:var(--c-accent)}

#settings{grid-area:settings;display:flex;flex-wrap:wrap;align-items:center;gap:4px 12px;margin-bottom:8px}
#settings label{display:flex;align-items:center;gap:6px;font-size:13px}
#settings select{height:32px;padding:0 2px 0 6px;border:1px solid #8886;border-radius:8px;background:var(--c-panel);color:inherit;font:inherit}
#settings span{display:flex;gap:12px;margin-left:auto}
#settings button{min-width:32px;min-height:32px}

#buttons{grid-area:stage;position:relative;pointer-events:none}
#buttons>*{position:absolute;pointer-events:auto}
#buttons>button:hover{background:#8882}
#menu{inset:auto;margin:0;padding:4px;border:1px solid #8886;border-radius:12px;background:var(--c-panel);color:var(--c-ink);box-shadow:0 4px 16px #0003}
#menu button{display:flex;align-items:center;justify-content:space-between;gap:16px;width:100%;min-height:40px;padding:0 12px;text-align:left}
#menu button:hover{background:#8882}
.sandbox small{color:var(--c-muted);font-size:13px;line-height:18px}

#status{grid-area:status;min-height:20px;margin:4px 0;color:var(--c-muted);font-size:13px}
#status:empty::before{content:attr(data-idle)}

#tasks{grid-area:tasks;margin:4px 0 12px}
#tasks ul{margin:4px 0 8px;padding:0;list-style:none}
#tasks li{position:relative;padding:5px 0 5px 28px}
#tasks li::before,#tasks i{position:absolute;top:6px;left:0;box-sizing:border-box;width:18px;height:18px;border-radius:50%}
#tasks li::before{content:"";border:1px solid var(--c-muted)}
#tasks i{background:var(--c-ok);color:var(--c-panel);font:700 12px/18px sans-serif;text-align:center;print-color-adjust:exact}
#tasks small{display:block}
#tasks li :is(a,button){display:inline-block;min-width:24px;margin:-3px 0;font-size:13px;line-height:24px}
#tasks :disabled{opacity:.5}

@container (width<560px){#status{min-height:40px}}
@container (width>=860px){
.sandbox{grid-template:"settings tasks" "stage tasks" "status tasks" "charts tasks" 1fr/minmax(0,1fr) 270px;column-gap:28px}
#tasks{margin-top:6px}
}`);
