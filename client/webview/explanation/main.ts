/** Entry point of the script that the results panel loads when a collective or a training is opened. */
import { createCollectiveView } from './collective-view.ts';
import { createTrainingView } from './training-view.ts';

window.explanationViews = { createCollectiveView, createTrainingView };
