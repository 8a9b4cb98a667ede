/**
 * Writes the pages of VS Code's panels as files for the playground: the HTML of `client/panel/panel-html.ts` with the
 * colours of the playground.
 */

/** `bundle`: the name of script and style sheet. */
export const panelPage = (title: string, bundle: string): string => `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'self'; script-src 'self'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="stylesheet" href="theme.css">
<link rel="stylesheet" href="${bundle}.css">
<title>${title}</title>
</head>
<body>
<script src="frame-api.js"></script>
<script src="${bundle}.js"></script>
</body>
</html>
`;
